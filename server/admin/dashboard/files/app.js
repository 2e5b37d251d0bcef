var Er,He,Pc,Nh,ro,Tc,Ec,Nc,sa,Sr,js,Ac,aa,ra,la,Ah,Mr={},Cr=[],Rh=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Nr=Array.isArray;function In(e,t){for(var n in t)e[n]=t[n];return e}
function ia(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function ca(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
Er.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return Tr(e,a,o,s,null)}function Tr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Pc,__i:-1,__u:0};return s==null&&He.vnode!=null&&He.vnode(r),r}function Ar(e){return e.children}function Or(e,t){this.props=e,this.context=t}function Oo(e,t){if(t==null)return e.__?Oo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?Oo(e):null}function Lh(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=In({},t);r.__v=t.__v+1,He.vnode&&He.vnode(r),ua(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??Oo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,Dc(o,r,s),t.__e=t.__=null,r.__e!=n&&Rc(r)}}function Rc(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Rc(e)}function Oc(e){(!e.__d&&(e.__d=!0)&&ro.push(e)&&!Pr.__r++||Tc!=He.debounceRendering)&&((Tc=He.debounceRendering)||Ec)(Pr)}function Pr(){
try{for(var e,t=1;ro.length;)ro.length>t&&ro.sort(Nc),e=ro.shift(),t=ro.length,Lh(e)}finally{ro.length=Pr.__r=0}}function Lc(e,t,n,o,s,r,a,i,c,u,m){var h,d,b,_,x,k,O=o&&o.__k||Cr,v=t.length;for(c=Fh(n,
t,O,c,v),h=0;h<v;h++)(b=n.__k[h])!=null&&(d=b.__i!=-1&&O[b.__i]||Mr,b.__i=h,k=ua(e,b,d,s,r,a,i,c,u,m),_=b.__e,b.ref&&d.ref!=b.ref&&(d.ref&&fa(d.ref,null,b),m.push(b.ref,b.__c||_,b)),x==null&&_!=null&&
(x=_),4&b.__u?(c=Fc(b,c,e),d.__e&&(d.__e=null)):typeof b.type=="function"&&k!==void 0?c=k:_&&(c=_.nextSibling),b.__u&=-7);return n.__e=x,c}function Fh(e,t,n,o,s){var r,a,i,c,u,m=n.length,h=m,d=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=Tr(null,a,null,null,
null):Nr(a)?a=e.__k[r]=Tr(Ar,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=Tr(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+d,a.__=e,a.__b=e.__b+1,i=null,(u=a.__i=
qh(a,n,c,h))!=-1&&(h--,(i=n[u])&&(i.__u|=2)),i==null||i.__v==null?(u==-1&&(s>m?d--:s<m&&d++),typeof a.type!="function"&&(a.__u|=4)):u!=c&&(u==c-1?d--:u==c+1?d++:(u>c?d--:d++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<m;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=Oo(i)),Wc(i,i));return o}function Fc(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
Fc(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=Oo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function qh(e,t,n,o){var s,r,a,i=e.key,c=e.type,u=t[n],m=u!=null&&(2&u.__u)==0;if(u===null&&i==null||m&&i==u.key&&c==u.type)return n;if(o>(m?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((u=t[a=s>=0?s--:
r++])!=null&&(2&u.__u)==0&&i==u.key&&c==u.type)return a}return-1}function Mc(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Rh.test(t)?n:n+"px"}function xr(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Mc(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Mc(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Ac,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[js]=o[js]:(n[js]=aa,e.addEventListener(t,r?la:
ra,r)):e.removeEventListener(t,r?la:ra,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Cc(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[Sr]==null)t[Sr]=aa++;else if(t[Sr]<n[js])return;return n(He.event?He.event(t):t)}}}function ua(e,t,n,o,s,r,a,i,c,u){
var m,h,d,b,_,x,k,O,v,N,T,z,F,re,Z,pe,K=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(m=He.__b)&&m(t);e:if(typeof K=="function"){h=a.length;try{if(v=t.props,
N=K.prototype&&K.prototype.render,T=(m=K.contextType)&&o[m.__c],z=m?T?T.props.value:m.__:o,n.__c?O=(d=t.__c=n.__c).__=d.__E:(N?t.__c=d=new K(v,z):(t.__c=d=new Or(v,z),d.constructor=K,d.render=Ih),T&&T.
sub(d),d.state||(d.state={}),d.__n=o,b=d.__d=!0,d.__h=[],d._sb=[]),N&&d.__s==null&&(d.__s=d.state),N&&K.getDerivedStateFromProps!=null&&(d.__s==d.state&&(d.__s=In({},d.__s)),In(d.__s,K.getDerivedStateFromProps(
v,d.__s))),_=d.props,x=d.state,d.__v=t,b)N&&K.getDerivedStateFromProps==null&&d.componentWillMount!=null&&d.componentWillMount(),N&&d.componentDidMount!=null&&d.__h.push(d.componentDidMount);else{if(N&&
K.getDerivedStateFromProps==null&&v!==_&&d.componentWillReceiveProps!=null&&d.componentWillReceiveProps(v,z),t.__v==n.__v||!d.__e&&d.shouldComponentUpdate!=null&&d.shouldComponentUpdate(v,d.__s,z)===!1){
t.__v!=n.__v&&(d.props=v,d.state=d.__s,d.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(R){R&&(R.__=t)}),Cr.push.apply(d.__h,d._sb),d._sb=[],d.__h.length&&a.push(d),i=Oo(n);break e}d.componentWillUpdate!=
null&&d.componentWillUpdate(v,d.__s,z),N&&d.componentDidUpdate!=null&&d.__h.push(function(){d.componentDidUpdate(_,x,k)})}if(d.context=z,d.props=v,d.__P=e,d.__e=!1,F=He.__r,re=0,N)d.state=d.__s,d.__d=
!1,F&&F(t),m=d.render(d.props,d.state,d.context),Cr.push.apply(d.__h,d._sb),d._sb=[];else do d.__d=!1,F&&F(t),m=d.render(d.props,d.state,d.context),d.state=d.__s;while(d.__d&&++re<25);d.state=d.__s,d.
getChildContext!=null&&(o=In(In({},o),d.getChildContext())),N&&!b&&d.getSnapshotBeforeUpdate!=null&&(k=d.getSnapshotBeforeUpdate(_,x)),Z=m!=null&&m.type===Ar&&m.key==null?Ic(m.props.children):m,i=Lc(e,
Nr(Z)?Z:[Z],t,n,o,s,r,a,i,c,u),d.base=t.__e,t.__u&=-161,d.__h.length&&a.push(d),O&&(d.__E=d.__=null)}catch(R){if(a.length=h,t.__v=null,c||r!=null){if(R.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(pe=r.length;pe--;)ia(r[pe])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),R.then||qc(t),He.__e(R,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Dh(n.__e,t,n,o,s,r,a,c,u);return(m=He.diffed)&&m(t),128&t.__u?void 0:i}function qc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(qc))}function Dc(e,t,n){for(var o=0;o<
n.length;o++)fa(n[o],n[++o],n[++o]);He.__c&&He.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){He.__e(r,s.__v)}})}function Ic(e){return typeof e!="object"||e==
null||e.__b>0?e:Nr(e)?e.map(Ic):e.constructor!==void 0?null:In({},e)}function Dh(e,t,n,o,s,r,a,i,c){var u,m,h,d,b,_,x,k=n.props||Mr,O=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(u=0;u<r.length;u++)if((b=r[u])&&"setAttribute"in b==!!v&&(v?b.localName==v:b.nodeType==3)){e=b,r[u]=null;break}}
if(e==null){if(v==null)return document.createTextNode(O);e=document.createElementNS(s,v,O.is&&O),i&&(He.__m&&He.__m(t,r),i=!1),r=null}if(v==null)k===O||i&&e.data==O||(e.data=O);else{if(r=v=="textarea"&&
O.defaultValue!=null?null:r&&Er.call(e.childNodes),!i&&r!=null)for(k={},u=0;u<e.attributes.length;u++)k[(b=e.attributes[u]).name]=b.value;for(u in k)b=k[u],u=="dangerouslySetInnerHTML"?h=b:u=="childre\
n"||u in O||u=="value"&&"defaultValue"in O||u=="checked"&&"defaultChecked"in O||xr(e,u,null,b,s);for(u in O)b=O[u],u=="children"?d=b:u=="dangerouslySetInnerHTML"?m=b:u=="value"?_=b:u=="checked"?x=b:i&&
typeof b!="function"||k[u]===b||xr(e,u,b,k[u],s);if(m)i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[];else if(h&&(e.innerHTML=""),Lc(t.type=="template"?e.content:e,Nr(
d)?d:[d],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&Oo(n,0),i,c),r!=null)for(u=r.length;u--;)ia(r[u]);i&&v!="textarea"||(u="value",v=="progress"&&_==null?e.removeAttribute(
"value"):_!=null&&(_!==e[u]||v=="progress"&&!_||v=="option"&&_!=k[u])&&xr(e,u,_,k[u],s),u="checked",x!=null&&x!=e[u]&&xr(e,u,x,k[u],s))}return e}function fa(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){He.__e(s,n)}}function Wc(e,t,n){var o,s;if(He.unmount&&He.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||fa(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){He.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Wc(o[s],t,n||typeof e.type!="function");n||
ia(e.__e),e.__c=e.__=e.__e=void 0}function Ih(e,t,n){return this.constructor(e,n)}function Bc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),He.__&&He.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],ua(t,e=(!o&&n||t).__k=ca(Ar,null,[e]),s||Mr,Mr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?Er.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),Dc(r,e,a),e.props.
children=null}Er=Cr.slice,He={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},Pc=0,Nh=function(e){return e!=null&&e.constructor===void 0},Or.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=In({},this.state),typeof e=="function"&&(e=e(In({},n),this.props)),e&&In(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Oc(this))},Or.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Oc(this))},Or.prototype.render=Ar,ro=[],Ec=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Nc=function(e,t){return e.__v.
__b-t.__v.__b},Pr.__r=0,sa=Math.random().toString(8),Sr="__d"+sa,js="__a"+sa,Ac=/(PointerCapture)$|Capture$/i,aa=0,ra=Cc(!1),la=Cc(!0),Ah=0;var Mo,et,da,Hc,Lr=0,Kc=[],dt=He,jc=dt.__b,zc=dt.__r,Uc=dt.diffed,Vc=dt.__c,Jc=dt.unmount,Gc=dt.__;function zs(e,t){dt.__h&&dt.__h(et,e,Lr||t),Lr=0;var n=et.__H||(et.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function H(e){return Lr=1,Wh(Zc,e)}function Wh(e,t,n){var o=zs(Mo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Zc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],u=o.t(c,i);c!==
u&&(o.__N=[u,o.__[1]],o.__c.setState({}))}],o.__c=et,!et.__f)){var s=function(i,c,u){if(!o.__c.__H)return!0;var m=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){m=!0;var _=b.__[0];b.__=
b.__N,b.__N=void 0,_!==b.__[0]&&(h=!0)}}),r){var d=r.call(this,i,c,u);return m?d||h:d}return!m||h};et.__f=!0;var r=et.shouldComponentUpdate,a=et.componentWillUpdate;et.componentWillUpdate=function(i,c,u){
if(this.__e){var m=r;r=void 0,s(i,c,u),r=m}a&&a.call(this,i,c,u)},et.shouldComponentUpdate=s}return o.__N||o.__}function Et(e,t){var n=zs(Mo++,3);!dt.__s&&ma(n.__H,t)&&(n.__=e,n.u=t,et.__H.__h.push(n))}
function Oe(e,t){var n=zs(Mo++,4);!dt.__s&&ma(n.__H,t)&&(n.__=e,n.u=t,et.__h.push(n))}function de(e){return Lr=5,je(function(){return{current:e}},[])}function je(e,t){var n=zs(Mo++,7);return ma(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Yc(e){var t=zs(Mo++,10),n=H();return t.__=e,et.componentDidCatch||(et.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Bh(){for(var e;e=Kc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Rr),t.__h.some(pa),t.__h=[]}catch(n){t.__h=[],dt.__e(n,e.__v)}}}dt.__b=function(e){et=null,jc&&jc(e)},dt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Gc&&Gc(e,t)},dt.__r=function(e){zc&&zc(e),Mo=0;var t=(et=e.__c).__H;t&&(da===et?(t.__h=[],et.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Rr),t.__h.some(pa),t.__h=[],Mo=0)),da=et},dt.diffed=function(e){Uc&&Uc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Kc.push(t)!==1&&Hc===dt.requestAnimationFrame||((Hc=dt.requestAnimationFrame)||
Hh)(Bh)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),da=et=null},dt.__c=function(e,t){t.some(function(n){try{n.__h.some(Rr),n.__h=n.__h.filter(function(o){return!o.__||pa(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],dt.__e(o,n.__v)}}),Vc&&Vc(e,t)},dt.unmount=function(e){Jc&&Jc(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Rr(o)}catch(s){t=s}}),n.__H=void 0,t&&
dt.__e(t,n.__v))};var Qc=typeof requestAnimationFrame=="function";function Hh(e){var t,n=function(){clearTimeout(o),Qc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Qc&&(t=requestAnimationFrame(
n))}function Rr(e){var t=et,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),et=t}function pa(e){var t=et;e.__c=e.__(),et=t}function ma(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Zc(e,t){return typeof t=="function"?t(e):t}var eu=new URL("../../api/v1/",import.meta.url),ha=`pogod ${eu.pathname}`,jh=1e4,Co=new EventTarget,Ge={name:"",role:"",session:!1,tokens:!1},Wn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function rt(e){return e instanceof Wn?e:new Wn(0,String(e))}function qr(){return Ge.role==="read"||tt()}function tt(){return Ge.role==="operate"||Ge.role==="admin"}function le(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ae(...e){return e.map(encodeURIComponent).join(
"/")}function Cn(e,t){let n=AbortSignal.timeout(jh);return $a("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function ye(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await $a(
e,t,o)}catch(s){if(rt(s).status!==419)throw s;return await _a(),$a(e,t,o)}}function lo(){Co.dispatchEvent(new Event("change"))}async function $a(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Wn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=ga();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?zh(o):(o.set("Content-Type","application/jso\
n"),Ge.csrf_token&&o.set("X-CSRF-TOKEN",Ge.csrf_token));let r=e==="GET"?"":" The change may have been made: look before you try again.",a;try{a=await fetch(new URL(t,eu),{...n,method:e,headers:o})}catch{
throw new Wn(0,`The node does not answer.${r}`)}let i=await a.json().catch(()=>{});if(a.ok&&(i!==void 0||a.status===204))return i;[401,403].includes(a.status)&&t!=="session"&&Co.dispatchEvent(new Event(
"refused"));let c=i?.message??`The answer (${a.status}) is not one of pogod's.`,u=r&&a.status>=500?`${String(c).replace(/\.$/,"")}.${r}`:c;throw new Wn(a.status,i?.detail??u,i?.count)}function zh(e){let t=`${Xc(
16)}-${Xc(8)}`;e.set("traceparent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function Xc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Fr="";
function ga(){try{return localStorage.getItem(ha)??Fr}catch{return Fr}}function ba(e){Fr="";try{e?localStorage.setItem(ha,e):localStorage.removeItem(ha)}catch{Fr=e}}async function _a(){let e=ga();try{
Ge=await Cn("session")}catch(t){if(rt(t).status!==401||!e)throw t;ga()===e&&ba(""),Ge=await Cn("session")}return Ge}async function tu(e){let t=await ye("POST","session",e);ba(t.secret)}async function nu(){
try{await ye("DELETE","session")}finally{ba("")}}function C(e,t={}){return le(`#/${e}`,t)}function Qe({queue:e,id:t}){return C("job",{queue:e,id:t})}function wa(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function we(e){let{view:t,params:n}=wa();return C(t,{...n,...e})}function ao(e){location.hash=e}function Po(e){location.replace(e)}function ou(){let[e,t]=H(wa);return Et(
()=>{let n=()=>t(wa());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Us(e){let t;return()=>t??=e()}var Uh=Us(()=>new Intl.NumberFormat("en")),Vh=Us(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),su=Us(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Jh=Us(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Gh=Us(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),ie="\u2013",M=e=>Uh().format(e),Bn=e=>Vh().format(e);function nt(e){return e===null?ie:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function q(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${nt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Eo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function se(e){return e===null?ie:e<.001?"<1 ms":e<.9995?`${nt(Math.round(e*1e4)/10)} ms`:e<59.95?`${nt(Math.round(e*10)/
10)} s`:Pe(Math.round(e))}function Pe(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var ya=0;function ru(e){let t=Date.parse(e)-Date.now();Math.abs(t-ya)>3e3&&(ya=t)}var lt=()=>(Date.now()+ya)/1e3,E=e=>Date.parse(e)/
1e3,at=e=>Pe(lt()-E(e));function Hn(e){let t=lt()-E(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Pe(t).split(" ",2).join(" ")} ago`:`in ${Pe(t>-60?-t:Math.floor(-t/60)*60)}`}var Dr=()=>su().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Se=e=>su().format(e*1e3),Vs=e=>Jh().format(e*1e3),lu=e=>Gh().format(e*1e3);function he(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Pn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function cs(e){return Pn(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var St={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var Qh=1e4,Kh=350,va=!1,ka=0,Js=()=>history.state??{};function Ir(e){history.replaceState({...Js(),...e},"")}function au(e,t){let n=de(null),o=de(t);return Oe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Js().top===void 0?void 0:Yh(Js())),[e]),n}function Yh({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Qh);function r(){va=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:u})=>u===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}va=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Zh({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Ir({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Xh(){clearTimeout(ka),va||(ka=setTimeout(()=>Ir({top:scrollY,link:void 0}),
Kh))}history.scrollRestoration="manual";addEventListener("click",Zh);addEventListener("scroll",Xh,{passive:!0});addEventListener("popstate",()=>clearTimeout(ka));var ge=2e3,Te=5e3,ze=15e3;function xa(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Co.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Co.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var e$=0;function Sa(e){Oe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((e$+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function W(e,t){let[n,o]=H({});return Sa(e!==""&&n.path!==e),Oe(()=>{if(e)return xa(async s=>{try{let r=await Cn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=rt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function iu(){let[,e]=H(0);Oe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function us(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var uu=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,uu(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},cu=new Map;function fu(e){var t=cu.get(this);return t||(t=new Map,cu.set(this,t)),
(t=uu(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],u=function(d){r===1&&(d||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,d,a):r===3&&(d||a)?(c.push(3,d,a),r=2):r===2&&a===
"..."&&d?c.push(4,d,0):r===2&&a&&!d?c.push(5,0,!0,a):r>=5&&((a||!d&&r===5)&&(c.push(r,0,a,s),r=6),d&&(c.push(r,d,0,s),r=6)),a=""},m=0;m<n.length;m++){m&&(r===1&&u(),u(m));for(var h=0;h<n[m].length;h++)
o=n[m][h],r===1?o==="<"?(u(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(u(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[m][h+1]===
">")?(u(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(u(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return u(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=fu.bind(ca);var t$={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${t$[e]} /></svg>`}var Wr=()=>{},du=()=>{};function jn(e){du({content:e})}function io(e){Wr(e)}function pu(){let[e,t]=H(void 0),[n,o]=H(void 0),s=de(null);[Wr,du]=[t,o],Et(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Oe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${zt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${zt} name="close" />
				</button>
			</div>`}
		</div>`}function ot({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=H(!1);if(!tt())return null;async function c(){if(!a){i(!0);try{Wr(await n())}catch(m){Wr({text:he(rt(m).message),bad:!0})}i(
!1),lo()}}let u=m=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>jn(u):c}>
		${r??e}
	</button>`}function Gs({kind:e,name:t,paused:n,style:o}){return l`<${ot} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await ye("POST",ae(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function be({title:e,above:t,badge:n,children:o}){return Et(()=>{document.title=`${e} \xB7 ${Ge.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ee({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ce({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function te({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Q({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function ee({of:e}){return e.problem?l`<${Q} tone="bad">${he(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ue({at:e}){return e?l`<time datetime=${e} title=${Se(E(e))}>${Hn(e)}</time>`:ie}function ft({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function mu({tags:e}){return e.map(t=>l`<a class="tag" href=${C("jobs",{tag:t})}>${t}</a>`)}function zn({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function No({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function En({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${we({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Tt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=H(o),a=de(0);Et(()=>r(c=>c.trim()===o?c:o),[o]),Et(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let u=Object.fromEntries([n].flat().map(m=>[m,""]));a.current=setTimeout(()=>Po(we({[t]:c.trim(),...u})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function fs(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Ao(e){try{return e(localStorage)??null}catch{return null}}var Oa=new URL("icon.svg",import.meta.url).href,n$=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function hu({entry:e,overview:t,away:n,onSignOut:o}){
let s=de(null);Oe(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=Ge,c=a.filter(([h,,d])=>h===e||d||o$(h,t)),u=Ge.name==="anyone"?t?.
node.mode:Ge.name,m=()=>nu().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${C("")}>
			<img src=${Oa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,d,b,_])=>l`<li>
				<a href=${C(h)} aria-current=${h===e?"page":void 0}>
					<${zt} name=${h||"overview"} />
					${d}
					${!!b&&l`<span class="wrong">${Bn(b)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${Ge.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ge.session&&l`<button class="link" onClick=${m}>Sign out</button>`}
			<${s$} />
		</div>
	</nav>`}function o$(e,t){if(e==="batches")return!!Ge.batches;let n=n$.get(e);return!n||!!t?.uses[n]}var Ta="pogod theme",Ma=matchMedia("(prefers-color-scheme: dark)");function $u(e){document.documentElement.
dataset.theme=e??(Ma.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var gu=()=>$u(Ao(e=>e.getItem(Ta)));Ma.addEventListener("change",gu);gu();function s$(){let[,e]=H(""),t=document.documentElement.
dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Ma.matches;Ao(s=>o?s.removeItem(Ta):s.setItem(Ta,t)),$u(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function ve({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=de(null),i=de(new Map),c=h=>i.current.get(o(h))??i.current.size,u=us(a.current)?[...n].sort((h,d)=>c(h)-c(d)):n;i.current=
new Map(u.map((h,d)=>[o(h),d]));let m=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${we({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${m}</tr>
		</thead>
		<tbody ref=${a}>
			${u.map(h=>l`<tr key=${o(h)}>
				${r.map(d=>l`<td class=${d.style}>${d.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Nt(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function At({from:e,total:t,param:n="from",size:o=it}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${we({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${we({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function bu({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function r$({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await ye("POST",ae("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${ot} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function _u({params:e}){let t=W(Ge.batches?le("batches",{match:e.match,cursor:e.from}):"",Te),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${C("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ce} tone=${bu(a)[1]}>${bu(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${zn} n=${a.failed} tone="bad" label="failed"
				href=${C("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ue} at=${a.created_at} />`},tt()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${r$} batch=${a} />`}];
if(!Ge.batches)return l`<${be} title="Batches" />
			<${L}>
				<${te} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${be} title="Batches"><${Tt} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${ee} of=${t} />`}
			${n?.length===0&&l`<${te} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${ve} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${we({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${we({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Un=e=>e.name||e.id;function ds(){let{data:e}=W("nodes",ze*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function wu(){let e=W("nodes",ge),t=e.data?.nodes;return l`<${be} title="Cluster" />
		${t?l`
			<${l$} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${i$} key=${n.id} node=${n} />`)}</div>
		`:l`<${ee} of=${e} />`}`}function l$({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Un),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${Q} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${Q} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${q(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${Q} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Ca=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function a$(e){return e===null?ie:Ca(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${se(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function i$({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ce} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ue} at=${e.
last_heard_at} />`],["Behind by",e.lag?q(e.lag,"change"):"nothing"],["Clock",n&&a$(e.clock_offset_ms)],["Round trip",n&&!e.self&&se(e.round_trip_ms/1e3)],["Free disk",r&&Ca(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Ca(r.slow,r.sync_median_ms?se(r.sync_median_ms/1e3):ie)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&at(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Un(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${Q} tone="warn">${he(i)}<//>`)}
		${n&&e.error&&l`<${Q} tone="warn">${he(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function c$({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Un(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${he(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var u$=[{title:"What happened",cell:c$},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ue} at=${e.last_at} />`}];
function yu(){let{data:e}=W("nodes",Te),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${ve} label="Limits reached" columns=${u$} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var f$=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${ie}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function vu({params:e}){let t=W("apps",Te),n=t.data?.apps??[],o=n.find(({id:m})=>m===e.app)??n.at(0),s=W(o?le(ae("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Te),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",u=o&&l`
		<${L} title=${o.id} aside="${q(o.connections,"connection")} · ${q(o.channels,"channel")}">
			${!r&&l`<${ee} of=${s} />`}
			${r?.length===0&&l`<${te} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${ve} label="Channels" columns=${f$} rows=${r}
					id=${m=>m.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${be} title="Channels">
			${o&&l`<${Tt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${En} label="App" param="app" value=${o?.id} options=${n.map(({id:m})=>[m,m])} />
			`}
		<//>
		${!t.data&&l`<${ee} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${te} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${Q} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${yu} />`}
		${u}`}var ku=e=>xu(e,{lenient:!1}),Ea=e=>xu(e,{lenient:!0});function xu(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Pa(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var d$=new TextDecoder("utf-8",{ignoreBOM:!0}),Pa=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return d$.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Su="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",p$=new RegExp(Su,
"i"),m$=new RegExp(`(?:${Su})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Hr="\u2022\u2022\u2022\u2022\u2022\u2022",Ks=e=>p$.test(e);function jr(e){
let t=m$.exec(e);return t?e.slice(0,t.index+t[0].length)+Hr:e}function co(e){return Tu(e)??ku(e)??{kind:"string",text:e}}function zr(e){return Tu(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var Ys=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Br(e){return e.kind==="string"?co(e.text):e}function Tu(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Vn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Ou=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Mu({payload:e,attempts:t,max_attempts:n=0}){let o=Ou.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Na=e=>Ou.test(e);function ps(e){
if(!e.members)return jr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Cu(t,0).slice(0,200)}function Cu(e,t){return e.slice(0,8).map(([o,s])=>Ks(o)?`${o}: ${Hr}`:
/^\d+$/.test(o)?Qs(Br(s),t):`${o}: ${Qs(Br(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Qs(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return jr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Vn(e,"class"),Vn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Qs(s,t)}`;if(e.text)return n(e.text);let r=t<2?Cu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var h$=10*365*86400;function Zs({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&E(t)-E(n)>=h$}function Xs(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var $$=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=$$.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Pu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var bn=e=>e.ended_at??e.started_at??"";function Eu(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>E(bn(s))-E(bn(r)))){let s=E(bn(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var Nu=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,g$="var/cache/",b$=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,Ur=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function Ru(e){let t=c=>c.map(({file:u})=>Ur(u)).filter(Boolean),n=e.flat().flatMap(_$),o=c=>n.some(u=>c.startsWith(u)),s=e.flatMap(c=>c.filter(({within:u},m)=>u||m===
0)),r=t(s).filter(c=>!Nu.test(c)&&!o(c)),a=w$(t(e.flat()))??y$(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let u=Ur(c),m=i(u);return m?
!Nu.test(`/${m}`)&&!m.startsWith(g$)&&!o(u):r.includes(u)},shorten:c=>(i(Ur(c))??c).replace(/^.*\/share\/php\//,"")}}function _$({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=Ur(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function w$(e){let t=new Map;for(let n of e){let o=b$.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function y$(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,u)=>o.some(m=>m[u]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,u)=>u>1&&Au(c)),i=[n,...o].some(c=>Au(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var Au=e=>e==="ap\
p"||e==="src";var Ra=String.raw`[\w\\\u0080-\uffff]+`,v$=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,Vr="laravel-serializable-closure://",k$=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
Fu=new RegExp(String.raw`^(.*)(?: in |\n)(${k$}|${Vr}.*):(\d+)$`,"s"),x$=new RegExp(`^(${Ra}(?:@anonymous)?)(?:: (.*))?$`,"s"),qu=`

Next `,S$=new RegExp(`${qu}(?=${Ra})`),Du=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function Iu(e){let t=e.replace(v$,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=T$(t.slice(n.length).trimEnd()).reverse().flatMap(O$),r=o&&Aa(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:u})=>u.length>0))return;let{root:a,isOwn:i,shorten:c}=Ru(
s.map(({frames:u})=>u));return{root:a,chain:s.map(({message:u,frames:m,...h})=>({...h,message:a?u.replaceAll(` in ${a}/`," in "):u,frames:m.map((d,b)=>({...d,file:c(d.file),own:i(d.file)&&(b===0||d.within!==
"{main}")}))}))}}function T$(e){let t=[],n=!0;for(let o of e.split(S$))(n||Du.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||Fu.test(o);return t.map(o=>o.join(
qu))}function O$(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(Aa);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...Aa(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let u=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return u.within||="{main}",[{...r,frames:i.map(Lu)},...a];let m=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!m)break;let h={file:m[1]??"",line:Number(m[2]??
0),within:""},d=i.length===1&&h.file===u.file&&h.line===u.line;u.within=M$(m[3]),d?Object.assign(u,h):i.push(h)}return[{...r,frames:i.map(Lu),cut:o.length>0},...a]}function Aa(e){let t=Fu.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(Vr),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=x$.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function M$(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function Lu(e){if(!e.file.startsWith(Vr))return e;let t=e.line-1,n=e.file.slice(Vr.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var Wu=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function Bu(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var C$=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${Ra}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function Hu(e){let t=[...e.matchAll(C$)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&Du.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function zu(e){let t=Mu(e),n=t&&!Na(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Jr(e){let{spent:t,most:n,uncounted:o}=zu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function Uu(e){let{spent:t,most:n,uncounted:o}=zu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function Vu({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return Na(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function Ju({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function Gu({ended_at:e},t){return Xs(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&E(o.ended_at)<=E(e))}var P$=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),ms=({outcome:e})=>P$.get(e)??[e,"calm"];function Gr({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}var ju=e=>e.includes(`
Stack trace:`);function hs(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=Hu(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!ju(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&ju(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function Qu({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Ut({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Se(E(t))} · <${ue} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Qr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${Qe(e)}>${n?l`<${ft} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${C(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function Kr(e){let{data:t}=W(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Nn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${nt(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Eo(a)}</b> · ${nt(n)} of ${nt(o)}${r}</p>
	</div>`}var Ro=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],$s=(e="")=>e.startsWith("offer/"),Yr=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],Ku="hears of it only at its next step or c\
all of touch(), and may finish its job first.",Yu=`A remote worker without a supervisor ${Ku}`;function La(e){return Yr(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${Ku}`}function Zr({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await ye("POST",ae("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=Yr(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${ot} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function An({text:e,open:t}){let n=je(()=>Iu(e),[e]);if(!n)return l`<${E$} text=${e} open=${t} />`;let[o,...s]=n.chain;return l`<div class="trace">
		<p class="why"><${Zu} of=${o} /></p>
		<${N$} trace=${n} />
		${o.frames.length>1&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${Xu} of=${o} />
		</details>`}
		${s.map(r=>l`<details class="cause">
			<summary>Caused by <${Zu} of=${r} /></summary>
			<${Xu} of=${r} />
		</details>`)}
		<${ef} title="Original text" text=${e}>
			${n.root&&l`<span>The paths above are relative to <bdi>${n.root}</bdi>.</span>`}
		<//>
	</div>`}function E$({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${n}</p>
		${o.length>0&&l`<${ef} title="Whole text" text=${e} open=${t} />`}
	</div>`}function Zu({of:{name:e,message:t}}){return l`${e&&l`<b><${ft} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function N$({trace:e}){let t=Wu(e);if(t)return l`<p class="culprit"><span class="muted">In your code</span> <${Fa} of=${t} /></p>`;
let n=e.chain.find(({frames:s})=>s.length>0),o=e.chain.some(({cut:s})=>s);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${o&&". The trace was cut off before your code."}</span>
		${" "}<${Fa} of=${n?.frames[0]} />
	</p>`}function Fa({of:{file:e,line:t,within:n}}){let o=e?`${e}:${t}`.split(/(?<=\/)/).map(s=>l`${s}<wbr />`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function Xu({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${Fa} of=${o} /></li>`;return l`<ol class="calls">
		${Bu(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${q(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function ef({title:e,text:t,open:n,children:o}){let s=de(null);async function r(){try{await navigator.clipboard.writeText(t),io({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),io({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${No} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function gs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${No} label="Output">${n}<//>
	</details>`}var tf=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),er=e=>tf.get(e)?.label??e,Xr=e=>/concurrency|rate/.test(e)?`${er(e)} limit`:er(e),uo=e=>tf.get(e)?.cause??(e||
"a free process");function bs({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var Lo=(e,t)=>q(e,`${t} child`,`${t}\
 children`),tr=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),nr=({steps:e=[]})=>tr(e,"failed")+tr(e,"cancelled"),nf=({steps:e,children:t})=>e?tr(e,"open"):t?.open??0,of=e=>e.state==="failed"?0:nf(e);
function sf(e){return e.steps?nr(e)?`It runs ${Lo(nr(e),tr(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Lo(tr(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function rf(e){let t=nf(e);if(e.state==="failed")return t?`It leaves ${Lo(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Lo(t,"unfinished")}, and any unfinished descendants.`,!t&&nr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var lf=100,A$=600;function Fo({value:e,depth:t=0}){let[n,o]=H(lf),{members:s}=e;if(!s)return l`<${af} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*lf);return l`<ul>
		${s.slice(0,n).map(([c,u])=>l`
			<${R$} name=${c} value=${u} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function R$({name:e,value:t,depth:n,open:o}){let s=je(()=>Br(t),[t]),[r,a]=H(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=H(!1),u=l`<bdi class="name">${e}</bdi>`;if(Ks(e)&&!i&&s.text!=="null")return l`<li>
			${u} ${Hr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${u} <${af} value=${s} revealed=${i} /></li>`;let m=q(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${u} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${d=>a(d.currentTarget.open)}>
			<summary>${u} <span class="muted">${s.text||m}</span></summary>
			${r&&l`<${Fo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function af({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=H(!1),r=t.slice(0,A$),a=o?t:n?r:jr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var or=5,L$=100,F$=4096;function Rt({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function sr({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${Rt} name=${n.
step} />`:e==="children"?l`Waits for the children of <${Rt} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Rt} name=${t} />`}function qa({job:e}){return!e.due_at||Zs(e)?"without \
a time-out":l`until ${Se(E(e.due_at))} (<${ue} at=${e.due_at} />)`}function Da({name:e,counts:t}){return l`<p><a href=${we({step:e,state:"",from:""})}>${bs(t)}</a></p>`}function cf({steps:e}){let[t,n]=H(
!1),o=a=>a.map(i=>l`<${q$} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*or,r=e.slice(or);return l`${o(e.slice(0,or))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${q(r.length-or,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-or):r)}`}function q$({step:e}){let[t,n]=D$(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${Rt} name=${o?.step??e.name} />`,r=o?W$:Ia;return l`<${Ut} title=${s} at=${bn(e)} tone="${n} step">
		<p class="muted">${I$(e)}${e.sent_by&&l`, sent <${Qr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Da} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${B$} step=${e} />`}
	<//>`}function D$({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function I$({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=se(E(n)-E(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||E(n)<E(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function W$({
text:e}){return Ys(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Ia({step:{kind:e,name:t},text:n}){let[o,s]=H(!1),r=e==="signal"?
"Value":"Result",a=n.length>F$||Ks(t),i=je(()=>a&&!o?void 0:zr(n),[n,a&&!o]),c=je(()=>a||!i?.members?Yt(new Blob([n]).size):ps(i)||"empty",[n,a]);return Ys(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=L$?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Fo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${m=>s(m.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Fo} value=${i} />
		</div>`}
	</details>`}function B$({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${Qe(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var H$=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function uf({job:e}){let t=Gr(e).map(hs),n=t.at(-1),o=n?.kept===e.reason,s=H$.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${ms(s)[0]}:</p>
		<${An} text=${s.reason} />`,i=l`<${An} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${Rt} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[j$,pf]=[.25,1];function el(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:k,to:O})=>[k,O]))];o.sort((k,O)=>k-O);let s=o.slice(1).map((k,O)=>({from:o[O],to:k})),r=s.map(({from:k,to:O})=>O-
k),[a,i]=[df(o,e),df(o,n)],c=Math.max(ff(r.filter((k,O)=>a[O])),.001),u=r.filter((k,O)=>!a[O]&&!i[O]),h=e.length+n.length===0||ff(u)<=c*pf?1/0:z$(u,c),d=r.map((k,O)=>a[O]?k:Math.min(k,i[O]?c:h)),b=new Map(
[[o[0],{room:0,lost:0}]]),[_,x]=[0,0];for(let[k,{to:O}]of s.entries())_+=d[k],x+=r[k]-d[k],b.set(O,{room:_,lost:x});return{from:o[0],to:o[o.length-1],shortened:s.filter((k,O)=>d[O]<r[O]),place({from:k,
to:O}){let[v,N]=[k,O].map(z=>b.get(z)??{room:0,lost:0}),T=_||1;return{left:v.room/T,width:(N.room-v.room)/T,shortened:N.lost>v.lost}}}}var ff=e=>e.reduce((t,n)=>t+n,0);function df(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function z$(e,t){let n=t*pf;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*j$);if(s>r)return r;n-=s}return 1/0}var qo=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function mf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map(b=>E(b.started_at??
bn(b)))),a=[...o.flatMap(b=>b.history).filter(b=>E(b.ended_at)>=r),...s];if(n.length===0&&!a.some(b=>b.failed_step))return[];let i=a.map(b=>({from:E(b.started_at),to:E(b.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?E(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let u=[...o,e].map(({pushed_at:b})=>E(b)),m=V$(n,i,u,e.ended_at?E(e.ended_at):t),h=(b,_)=>({from:Math.max(b,...m.filter(x=>qo(x)&&
x.to<=_).map(x=>x.to)),to:_}),d=a.filter(U$).map(b=>({...h(E(b.started_at),E(b.ended_at)),key:`broken ${b.attempt} ${b.ended_at}`,kind:"broken",name:b.failed_step??"",failed:!0,attempt:b}));if(c){let{
from:b}=h(c,1/0);d.push({key:"running",kind:"running",name:"",from:b,to:Math.max(b,t),open:!0})}return[...m.map(b=>({...b,open:b.open&&!e.ended_at})),...d].map(b=>({...b,to:Math.max(b.from,b.to)})).sort(
(b,_)=>b.from-_.from)}function U$({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function V$(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>E(bn(i))-
E(bn(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,u=E(a.started_at??bn(a)),m=a.ended_at?E(a.ended_at):Math.max(o,u),h=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),d={...c===
"step"?J$(a,r,t,n):{from:u},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:m,open:!a.ended_at,failed:h,step:a};s.push(d),(c!=="signal"||a.started_at)&&(r=d)}return s}function J$(e,t,n,o){let s=E(
bn(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:m,to:h})=>m<=s&&s<=h);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:m})=>m)].filter(m=>m<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let u=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!u}}var Wa=e=>e.filter(qo).sort((t,n)=>un(n)-un(t)),G$=16;function hf(e){if(e.length<=G$)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...Wa(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var $f=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function rr({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${$f(o)}></span>
	</span>`}function tl({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${$f(e.place(n))}></span>`)}
		</span>
	</span>`}var gf=10,Q$=65536,Ba={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function nl({parent:{queue:e,id:t,step:n,key:o}}){let s=C("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${Rt} name=${o} />`}function Ha({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${bs(e)}</p>
	</div>`}function bf({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${K$} key=${o.name} job=${e} step=${o} params=${t} />`}function K$({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Nt(n),c=ae("queues",e.queue,"jobs",e.id,"children"),u=s.open>0||e.state==="ready"||e.state==="reserved",m={name:o,state:a,offset:i,
limit:gf,results:"true"},[h,d]=H(!1),b=W(le(c,m),u&&!h?ge:ze),_=b.data?.counts??s,x=b.data?.children??[];!h&&x.reduce((N,{result:T=""})=>N+T.length,0)>Q$&&d(!0);let k=[["","All"],...Object.entries(Ba).
map(([N,[T]])=>[N,T])],O=_[a||"total"]??0,v=!r&&_.failed>0&&l`<${eg} path=${c} name=${o} failed=${_.failed} />`;return l`<${L} title=${l`<span>Children of <${Rt} name=${o} /></span>`} aside=${v}>
		<div class="inside family">
			<${Ha} of=${_} />
			<${En} label="State of the children" options=${k} param="state" value=${a} />
			${b.data&&x.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!b.data&&l`<${ee} of=${b} />`}
		${x.length>0&&l`<${ve} label="Children" columns=${Z$(t,x)} rows=${x}
			id=${N=>N.key} />`}
		<${At} from=${i} total=${O} size=${gf} />
	<//>`}function Y$({started_at:e,ended_at:t}){if(e)return{from:E(e),to:Math.max(E(e),t?E(t):lt())}}function Z$(e,t){let n=new Map(t.map(u=>[u,Y$(u)])),o=[...n.values()].filter(u=>u!==void 0),s=[e.started_at,
e.ended_at].flatMap(u=>u?[{from:E(u),to:E(u)}]:[]),r=el(o,s),a=u=>n.get(u)&&l`<${rr} scale=${r} of=${n.get(u)}
		style=${u.ended_at?Ba[u.state][1]:"accent open"} />`,i=u=>{let m=n.get(u);return m?u.ended_at?se(un(m)):Pe(un(m)):ie},c=l`<${tl} scale=${r}>
		<span>When it ran</span> <span>+ ${se(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:u=>l`<${X$} child=${u} />${a(u)}`},{title:"Queue",style:"w9 large muted",cell:u=>u.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function X$({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Ba[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${Qe(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${ce} tone=${a}>${t==="open"&&n?St[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${cs(o)}</p>`}
		${s&&s!=="null"&&l`
			<${Ia} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function eg({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await ye("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Lo(s,"failed")}.${r}`,bad:s===0}};return l`<${ot} verb="Retry ${Lo(n,"failed")}" style="small primary" act=${o} />`}function _f({state:e,attempts:t,awaits:n,last_attempt:o,history:s}){if(e!=="delayed")return St[e];if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let r=o??s?.at(-1);return r?.
outcome==="postponed"?"Waiting":r||t>0?"Backing off":"Scheduled"}function fo({label:e,of:t,style:n,...o}){return tt()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>jn(r=>l`<${tg} ...${o} close=${r} />`)}>${e}</button>`:null}function tg({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=H(!1),[i,c]=H("");async function u(m){if(m.preventDefault(),r)return;let h=m.target,d=Object.fromEntries([...new FormData(h)].map(([b,_])=>[b,String(_).trim()]));a(!0);try{
let b=await n(d);io(typeof b=="string"?{text:b}:b),h.isConnected&&s()}catch(b){let _=he(rt(b).message);h.isConnected?c(_):io({text:_,bad:!0})}a(!1),lo()}return l`<form onSubmit=${u}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${Q} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Jn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var ng=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function lr(){let[e,t]=H("900");return l`<${Jn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${ng.map(o=>l`<option value=${o}>${Pe(o)}</option>`)}
		</select>
	<//>`}function wf({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function ja({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let u=i===r.replace(/[\r\n]/g,"").trim()?r:i,m=await ye("POST",ae("queues",t,"signals"),og(e,u,c));return m.duplicate?`The job has the signal \u201C${u}\u201D a\
lready, and keeps its first value.`:m.woken?`The signal \u201C${u}\u201D has woken the job.`:`The job does not wait for \u201C${u}\u201D now. It keeps the signal until it does.`}return l`<${fo} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Jn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Jn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function og(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Wn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function za({steps:e,step_count:t=0}){return e?Xs(e).length>0||e.some(n=>n.children):t>0}function yf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Pu(Xs(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=nr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(u=>u.children)?"All children and other jobs":"Jobs";return l`<${fo} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${u=>t(u.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${sf(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function vf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var sg={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ol({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${ce} tone="warn">${o?"Stopped":"S\
topping"}<//>`:$s(s)?l`<${ce} tone="calm">Starting<//>`:l`<${ce} tone=${sg[t]}>${_f(e)}<//>`}function kf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(Qe(await ye("POST",ae("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=za(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${ot} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function sl({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Ro(e.worker),u=of(e)>0,m=async(z="retry")=>{let F=await ye("POST",ae("q\
ueues",s,"failed",o,z));return n?.(Qe(F)),{text:"Retried as a new job.",href:n?void 0:Qe(F)}},h=async()=>{let z={time_out_waits:i?.kind==="signal"};return await ye("POST",ae("queues",s,"jobs",o,"run"),
z),{text:"The job is ready, and runs when a worker is free."}},d=async()=>(await ye("DELETE",ae("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${La(c)}`:""}`}:
(n?.(),{text:u?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),b=t?`job ${o}`:void 0,_=t?"small":"primary",x=r==="reserved"?"Stop":"Delete",k=c?`It is not tried ag\
ain. ${La(c)}`:"It is interrupted, and not tried again.",O=r==="reserved"?k:"This cannot be undone.",v=za(e)?l`<${yf} job=${e} style=${_} retry=${m} />`:l`<${ot} verb="Retry" of=${b} style=${_} act=${m} />`,
N=i?.kind==="signal",T=r==="delayed"&&i?.kind!=="children"&&!(N&&t);return l`${r==="failed"&&v}
		${N&&l`<${ja} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${_} />`}
		${T&&l`<${ot} verb=${N?"Time out the wait":"Run now"} of=${b}
			style=${N?"":_} act=${h} ask=${i?vf(i):void 0} />`}
		${!N&&!t&&wf(e)&&l`<${ja} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${Zr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${ot} verb=${u?`${x} and cancel children`:x} of=${b} style=${t?"plain":""}
					act=${d} ask=${[`${x} job ${o}?`,`${O} ${rf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var rg=262144,xf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,lg=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${xf}`),ag=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${xf}`),
ig=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),cg=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,ug=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,fg=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ja(e){let t=e.slice(0,rg),n=lg.exec(t)?.[1];if(n)return mg(Ua(n));let[,o,s=""]=ag.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return pg(Ua(s));let r=Vn(Ea(Ua(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:bg(Vn(r,"message")??r)}function Sf(e,t=[]){let n=Ja(e);return n?.heading?ps(Ga(dg(n.heading,t))):n?ps(n):e.startsWith('{"messenger":1,')?"":ps(co(e))}var Tf=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Of(n));function dg(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var pg=e=>ug.test(
e)?{...co(e),heading:[]}:co(e),Ua=e=>Vn(co(`["${e}"]`),"0")?.text??"",Ga=e=>({kind:"object",text:"",members:e}),Va=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function mg(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=Ea(e);if(!t?.members)return;let n=gg(t),o=Ga(n.map(([s,r])=>[s,hg(r)]));return cg.test(t.text)?{...o,
heading:Tf(n)}:o}var Of=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),hg=e=>Of(e)?{kind:"literal",text:Qs(e)}:e,$g=([e,{text:t}])=>ig.test(e)||e==="job"&&t==="null";function gg(e){let{
text:t,members:n=[]}=e,o=s=>Va(Vn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Va(s[0][1].members):s}}return n.filter(s=>!$g(s))}function bg(e){let n=(Vn(Mf(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Cf(i).join(", ")}]),o=fg.get(e.
text),s=o?Va(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Tf(n).filter(([,{text:a}])=>a);return{...Ga([...n,...s.filter(([a])=>a)]),heading:r}}function Mf(e){let t=Vn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Mf(n[1])}function Cf({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Cf(n))}function Pf({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=H(!1),[r,a]=H(!1),i=je(()=>Ja(e),[e]),c=je(()=>i&&!r?i:co(e),[e,r]),u=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${u}>
		${n<t&&l`<${Q} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${No} label="Payload">${e}<//>`:l`<div class="tree"><${Fo} key=${r} value=${c} /></div>`}
	<//>`}function Ef({text:e}){let t=je(()=>zr(e),[e]);return l`<${L} title="Result">
		${Ys(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Fo} value=${t} /></div>`}
	<//>`}function Nf({job:{queue:e,id:t,worker:n},take:o}){if($s(n))return null;let s=ae("queues",e,"jobs",t),r=!!Ro(n);return l`<div class="running">
		<${kg} path="${s}/output" remote=${r} />
		${!r&&l`<${_g} path="${s}/stack" take=${o} />`}
	</div>`}function Qa(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function _g({path:e,take:t}){let[n,o]=H(Number(t)),[s,r]=H({request:0});Et(()=>{if(n===0)return;let d=new AbortController;
return Cn(e,d.signal).then(b=>r({request:n,stack:b}),b=>d.signal.aborted||r({request:n,problem:rt(b).message})),()=>d.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,u=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${u&&l`<${Q} tone="warn">There is no stack: ${u}.<//>`}
			${a&&!u&&l`<${wg} stack=${a} />`}
		</div>
		${a&&!u&&l`<${yg} stack=${a} />`}
	<//>`}var Af=({file:e})=>e!==""&&!e.includes("/vendor/");function wg({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Af)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ue} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function yg({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${Af(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var vg=8;function kg({path:e,remote:t}){let{data:n,problem:o}=W(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=de(null),a=de(!0);Oe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:d=0,clientHeight:b=0}=r.current??{};a.current=h-d-b<vg},c=!(t&&n?.running)&&n?.unavailable,u=n?c&&`No output can be shown: ${c}`:o?.message,
m=u?l`<p class="muted">${he(u)}</p>`:n&&l`<${Qa} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:m}
	</div><//>`}function Rf({job:e}){let t=mf(e,lt());if(t.length===0)return null;let[n,o]=[t.filter(qo),t.filter(i=>!qo(i))],s=n.filter(i=>i.unsure),r=el(n.filter(i=>!i.unsure),o,s),[a]=Wa(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${Rt} name=${a.name} />`:l`<${qf} of=${a} />`}
			<span>, </span><b>${Ff(a)}</b>
		</p>`}
		<${tl} scale=${r}><span>${Se(r.from)}</span> <span>+ ${se(un(r))}</span><//>
		<ol aria-label="Steps">
			${hf(t).map(i=>l`
				<${i.length>1?xg:Lf} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function Lf({span:e,scale:t}){let n=[Sg(e),!qo(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${qf} of=${e} /></span>
		<${rr} scale=${t} of=${e} style=${n} />
		<span class="took">${Ff(e)}</span>
	</li>`}function xg({spans:e,scale:t}){let[n,o]=H(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${q(e.length,"step")}
				</button>
			</span>
			<${rr} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${se(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${Lf} key=${r.key} span=${r} scale=${t} />`)}`}function Sg(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":qo(e)?"good":"calm"}function Ff(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${se(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${Pe(un(e))} ${a?`of ${se(
E(a)-r)}`:"so far"}`}function qf({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${Rt} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=ms(hs(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=we({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${bs(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var Tg=65536,Og=262144,Mg=256;function Df({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>Tg?t==="reserved"&&n?Te:ze*4:s.reduce((a,i)=>a+Mg+(i.result?.length??0),0)<=Og?
ge:t==="ready"||t==="reserved"?Te:ze}function If({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=H(ge),a=W(ae("queues",t,"jobs",n),s),i=ds(),{data:c,problem:u}=a,m=je(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&Df(c)!==s&&r(Df(c)),!c||u?.status===404){let O=l`<${L}>
			<${te} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${C("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${be} title="Job ${n}" above=${["Jobs",C("jobs")]} />
			${u?.status===404?O:l`<${ee} of=${a} />`}`}let h=C("jobs",{queue:t,state:c.state}),d=[c.stopped?`Jobs of ${t}`:`${St[c.state]} in ${t}`,h],b=l`<${ol} job=${c} />`,_=m>=c.payload_bytes,x=location.hash,
k=O=>{location.hash===x&&Po(O??h)};return l`<${be} title=${c.name||`Job ${c.id}`} above=${d} badge=${b}>
			<${sl} job=${c} onGone=${k} />
			${c.state==="completed"&&_&&l`<${kf} job=${c} onGone=${k} />`}
		<//>
		${c.id!==n&&l`<${Q} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${Q} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${Q} tone="calm">
			<${nl} parent=${c.parent} />, in its step <${Rt} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${Q} tone="calm"><${sr} awaits=${c.awaits} /> <${qa} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${Q} tone="calm">
			${Qu(c)} ${Se(E(c.due_at))} (<${ue} at=${c.due_at} />).
		<//>`}
		${c.state==="failed"&&l`<${uf} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Nn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Ef} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${Nf} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Rf} key=${c.id} job=${c} />
		<${bf} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${Eg} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Pf} job=${c} kept=${m} />
				<${L} title="Details"><${Cg} job=${c} /><//>
			</div>
		</div>`}function Cg({job:e}){let t=e.state==="reserved"&&Yr(Ro(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${C("name",{name:e.name})}><${ft} name=${e.name} /></a>`],["Queue",l`<a href=${C("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${C("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${C("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${mu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Jr(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&se(e.timeout)],["Back-off",Vu(e).map(se).join(", ")],["Expires",e.expires_at&&l`<${ue} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[Wf,Pg]=[-1/0,1/0];function Eg({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(m,h)=>[m.id===e.original_id?Wf:E(m.pushed_at),l`<${Rg} key=${m.id} job=${e} of=${m} before=${h} />`],i=[...Ka(e.trail_omitted,
"earlier job"),...n.flatMap((m,h)=>[a(m,n[h-1]),...Lg(m,r)]),a(e,n.at(-1)),...Ng(e,r)],c=o.filter(({kind:m,name:h})=>m!==s?.kind||h!==s.name),u=Eu(c,i.map(([m])=>m));return l`<ol class="timeline">
		${u.flatMap((m,h)=>[m[0]&&l`<${cf} key="${m[0].kind} ${m[0].name}" steps=${m} />`,i[h]?.[1]])}
	</ol>`}function Ka(e,t){return e>0?[[Wf,l`<${Ut} title="${q(e,t)}, not kept" />`]]:[]}function Ng(e,t){let{history:n,state:o,ended_at:s}=e,r=(n[0]?.attempt??1)-1,a=o==="failed",i=Ka(r,"earlier attemp\
t");for(let[c,u]of Gr(e).entries()){let m=n[c-1]?.ended_at??(r?void 0:e.pushed_at),h=c===n.length-1;i.push([E(u.ended_at),l`
			<${Hf} key="${e.id} ${c}" ...${t} open=${h} after=${m} attempt=${u}
				saidAbove=${h&&a&&u.reason===e.reason} />
		`])}return a&&s&&i.push([E(s),l`<${Ut} title="The job failed" at=${s} tone="bad" />`]),[...i,[Pg,l`<${Ag} job=${e} nameOf=${t.nameOf} />`]]}function Ag({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${sr} awaits=${o} /></span>`;return l`<${Ut} title=${r} at=${s} tone="accent">
			<p class="muted"><${qa} job=${e} /></p>
			${e.children&&l`<${Da} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${Ut} title="Waits for ${uo(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Ut} title="Due" at=${e.due_at} tone="accent" />`:$s(e.worker)?l`<${Ut} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Ut} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${at(e.reserved_at??e.pushed_at)}, in ${Bf(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				Its lease ends <${ue} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Bf(e,t,n){let o=Ro(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function Rg({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Ut} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Qr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${Ut} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function Lg(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=Ka(s,"attempt");for(let[i,c]of n.entries())a.push([E(c.ended_at),l`
			<${Hf} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([E(e.ended_at),l`<${Ut} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${An} text=${o} />`}
		<//>`]),a}function Hf({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=je(()=>hs(e),[e.ended_at,e.reason,e.output]),[i,c]=ms(a),u=se(E(a.ended_at)-E(a.started_at)),m=a.outcome==="postp\
oned"&&", and spent no attempt",h=m?Ju(a,r):`Attempt ${a.attempt} ${i}`,d=t&&!r.some(b=>b.started_at)?E(a.started_at)-E(t):0;return l`<${Ut} title=${h} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${d>=1&&`began ${Pe(d)} later, `}ran ${u} in ${Bf(a.worker,a.node,s)}${m}
		</p>
		${!m&&a.outcome!=="acked"&&l`<${Fg} attempt=${a} steps=${r} />`}
		${!o&&l`<${An} text=${a.reason} open=${n} />`}
		<${gs} text=${a.output} open=${n} />
		${n&&!m&&!e.output&&l`<${Qa} />`}
	<//>`}function Fg({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${Rt} name=${e.failed_step} /> has thrown.</p>`;let n=Gu(e,t);return n&&l`<p class="muted">The last finished step was <${Rt} name=${n.
name} />.</p>`}function po(e){let[t,n]=H(!1),o=W(e?le("jobs/reasons",e):"",t?300:Te);return Et(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function mo({polled:e,filter:t,most:n=6}){let[o,s]=H(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:m,label:h})=>l`<a class="row two-lines whole" title=${Pn(h)}
					href=${C("jobs",{state:"failed",...t,reason:m})}>
				${cs(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:m=>l`<${ue} at=${m.newest_at} />`},{title:"Jobs",style:"number w6",cell:m=>l`<b class="bad">${M(m.count)}</b>`}],u=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${q(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?u:"Still counting\u2026"}>
		${!e.data&&l`<${ee} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${te} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${ve} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${m=>m.key} />
		`}
		${i>0&&l`<footer>And ${q(i,"job")} with rarer reasons.</footer>`}
	<//>`}var qg=["reasons","messages","names","queues"],Dg=1e3,Ig=5,jf=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function zf(e,t){for(let n of qg){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Dg)&&o.set(s,(o.get(s)??0)+r)}}function Uf({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Pn(n)}function Vf({contents:e,total:t,ofGroup:n}){let o=a=>Pn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Ya} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Ya} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${Ya} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function Ya({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,Ig),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function rl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Jf=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(E(e));function Gf(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":Jf(e)?Se(E(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Wg=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function Qf({filter:e,reloadedAt:t,hasRemote:n}){let{
since:o="",before:s,state:r}=e,a=`This node last reloaded or started on ${Se(E(t))}`,i=Wg.filter(([u])=>u!=="reload"||!n),c=()=>jn(u=>l`<${Bg} filter=${e} close=${u} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${rl(r)} when">
			${i.map(([u,m])=>l`<a href=${we({since:u,before:""})}
				title=${u==="reload"?a:void 0} aria-current=${u===o&&!s}>${m}</a>`)}
		</div>
		<button class="link" onClick=${c}>Other times…</button>
		${o==="reload"&&l`<a href=${we({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Za(e=""){if(!Jf(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Bg({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),ao(we({since:a("since"),before:a("before")}))}let o=Za(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${rl(e.state)} when?</h2>
		<${Jn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Za(e.since)} />
		<//>
		<${Jn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Za(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Kf={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},Yf={...Object.fromEntries(Object.keys(Kf).map(e=>[e,null])),state:Object.keys(St),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function Zf(e){return e.id?e:{dead_letter:"0",...e}}function ll(e,t){return Object.entries(Kf).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n==="since"||n==="before")return{
key:n,label:`${rl(e.state)} ${o}`,value:Gf(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=St[s];return{key:n,label:o,value:{state:r,unnamed:"\
none",reason:t||`group ${s}`}[n]??s}})}function Xa(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(e).every(n=>t.includes(n))}var il={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},Hg={...il,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},cl={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal or for children goes on.",skips:", or waited for a signa\
l or for children",options:{time_out_waits:"false"}},jg={...cl,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses the signal. A wait for childr\
en goes on.",danger:!0,skips:", or waited for children",options:{time_out_waits:"true"}},al={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their unfin\
ished children are cancelled.",danger:!0},zg={...al,effect:"This cannot be undone. Their unfinished children go on."},Ug={...al,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted\
, and not tried again. Their unfinished children are cancelled. ${Yu}`},Vg=new Map([["failed",[il,zg]],["delayed",[cl,al]],["ready",[al]],["reserved",[Ug]]]),Jg=new Map([[il,{label:"Retry jobs with st\
eps from the start",deed:Hg}],[cl,{label:"Also time out the waits for a signal",deed:jg}]]);function Xf({filter:e,reason:t}){return tt()?Vg.get(e.state)?.map(n=>{let o=()=>jn(s=>l`
			<${Qg} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n===il?"primary":""} onClick=${o}>
			${n===cl?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Gg(e){let t={matched:0,until:"",contents:jf(),share:0,done:0,skipped:0},[n,o]=H({phase:"counting",filter:e,...t}),s=de(!1),r=e.q?{wide:"true"}:void 0;async function a(){let u=[
"queue","state","dead_letter","awaits_signal"],m=Object.keys(e).every(d=>u.includes(d))?"":1,h=n;try{for(let d="",b=0;d!==null&&!s.current;){let _=await Cn(le("jobs/count",{...h.filter,...r,contents:m,
cursor:d}));[d,b]=[_.next_cursor,b+_.scanned],_.contents&&zf(h.contents,_.contents);let{since:x,before:k}=_;h={...h,filter:{...h.filter,...x&&{since:x},...k&&{before:k}},matched:h.matched+_.count,until:h.
until||(_.until??""),share:b/(_.total||1)},o({...h,phase:d===null?"asking":"counting"})}}catch(d){o({...h,phase:"asking",matched:0,problem:rt(d)})}}async function i(u){let m={...n,phase:"acting"},h="";
try{for(;h!==null&&!s.current;){o(m);let d={...m.filter,...r,...u.options,until:m.until,...h&&{cursor:h}},b=await ye("POST",u.path,d);h=b.next_cursor,m={...m,done:m.done+b.count,skipped:m.skipped+(b.skipped??
0)}}}catch(d){let b=rt(d);m={...m,done:m.done+b.count,problem:b}}o({...m,phase:"ended",stopped:h!==null}),lo()}let c=()=>void(s.current=!0);return Oe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function Qg({
deed:e,filter:t,reason:n,close:o}){let[s,r]=H(e),a=Jg.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${Kg} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function Kg({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=Gg(t),{phase:c,matched:u,done:m,
skipped:h,stopped:d,problem:b}=r,_=q(u,"job"),x=c==="asking"&&u>0,k={...r.filter,queue:t.queue??"all queues"},O=ll(k,Uf(r.contents)||n),v=de(null);Oe(()=>{(c==="counting"||c==="acting")&&v.current?.focus()},
[c]);let N={counting:"Counting\u2026",asking:u?`${e.verb} ${_}?`:b?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${_}\u2026`,ended:`${e.done} ${q(m,"job")}`}[c],T=h?e.skips??"":"",
z=m<u?`The other ${q(u-m,"job")} had changed meanwhile${T}.`:"",F={counting:`${_} so far.`,asking:u?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${q(m,"job")} so far. It goes \
on while this stays open.`,ended:d?`It ended before all ${_} were done.`:z}[c];return l`<h2 id="question" aria-live="polite">${N}</h2>
		<${Zt} rows=${O.map(({label:re,value:Z})=>[re,l`<bdi>${Z}</bdi>`])} />
		${x&&r.contents.queues.size>0&&l`
			<${Vf} contents=${r.contents} total=${u} ofGroup=${!!t.reason} />
		`}
		<p>${F}</p>
		${x&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(m+h)/u}></progress>`}
		${b&&l`<${Q} tone="bad">${he(b.message)}<//>`}
		<div class="actions">
			<button ref=${v} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":x||c==="counting"?"Cancel":"Close"}
			</button>
			${x&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${_}
			</button>`}
		</div>`}var ed=6,ei=100;function td({queue:{queue:e,groups:t,limits:n}}){let[o,s]=H(!1),r=le(ae("queues",e,"groups"),{limit:o?ei:ed}),a=W(t>0?r:"",Te),{groups:i=[],total:c=0}=a.data??{},u=de(!1);if(u.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!u.current)return null;let m=c>ed&&l`<span>${q(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>ei?`Show ${M(ei)}`:"Show all"}
		</button>`;return l`<${L} title="Largest groups" aside=${m}>
		${t>0&&!a.data?l`<${ee} of=${a} />`:i.length===0&&l`<${te} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${Yg} queue=${e} groups=${i} />`}
	<//>`}function Yg({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${C("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Pe(E(s)-lt())}`:Xr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${zn} n=${s} label="ready in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"ready"})} />`},{title:St.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${zn} n=${s} label="running in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"reserved"})} />`},tt()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${ti} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${ve} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function ti({queue:e,group:t,held:n,style:o}){let s=async()=>(await ye("POST",ae("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${ot} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${fo} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await ye("POST",ae("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${Pe(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${lr} />
	<//>`}function ni(e){let{data:t,problem:n}=W(le("forecasts",{queue:e}),Te);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function Zg(e){let t=e<60?5:e<3600?60:600;return Pe(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function oi({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${Zg(t??0)}`;case"grows":return`grows by ${nt(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var Xg="uplot",eb="u-hz",tb="u-vt",nb="u-title",ob="u-wrap",sb="u-under",rb="u-over",lb="u-axis",Wo="u-off",ab="u-select",ib="u-cursor-x",cb="u-cursor-y",ub="u-cursor-pt",fb="u-legend",db="u-live",pb="\
u-inline",mb="u-series",hb="u-marker",nd="u-label",$b="u-value",ir="width",cr="height";var od="bottom",_s="left",si="right",yi="#000",sd=yi+"0",ri="mousemove",rd="mousedown",li="mouseup",ld="mouseenter",ad="mouseleave",id="dblclick",gb="resize",bb="scroll",cd="change",ml="dppxchange",vi="\
--",Ts=typeof window<"u",fi=Ts?document:null,ys=Ts?window:null,_b=Ts?navigator:null,Re,ul;function di(){let e=devicePixelRatio;Re!=e&&(Re=e,ul&&mi(cd,ul,di),ul=matchMedia(`(min-resolution: ${Re-.001}d\
ppx) and (max-resolution: ${Re+.001}dppx)`),Bo(cd,ul,di),ys.dispatchEvent(new CustomEvent(ml)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function pi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ke(e,t,n){e.style[t]=n+"px"}function _n(e,t,n,o){let s=fi.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return _n("div",e,t)}var ud=new WeakMap;
function Rn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=ud.get(e);r!=a&&(e.style.transform=r,ud.set(e,r),t<0||n<0||t>o||n>s?en(e,Wo):pi(e,Wo))}var fd=new WeakMap;function dd(e,t,n){let o=t+n,s=fd.
get(e);o!=s&&(fd.set(e,o),e.style.background=t,e.style.borderColor=n)}var pd=new WeakMap;function md(e,t,n,o){let s=t+""+n,r=pd.get(e);s!=r&&(pd.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var ki={passive:!0},wb={...ki,capture:!0};function Bo(e,t,n,o){t.addEventListener(e,n,o?wb:ki)}function mi(e,t,n,o){t.removeEventListener(e,n,
ki)}Ts&&di();function wn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Hd(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var jd=e=>e!=null,zd=e=>e!=null&&e>0,gl=Hd(jd),yb=Hd(zd);function vb(e,t,n,o=0,s=!1){let r=s?yb:gl,a=s?
zd:jd;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let u=t;u<=n;u++){let m=e[u];a(m)&&(m<i?i=m:m>c&&(c=m))}return[i??Ie,c??-Ie]}function bl(e,t,n,o){
let s=gd(e),r=gd(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Gn:Ud,i=s==1?tn:dn,c=r==1?dn:tn,u=i(a(bt(e))),m=c(a(bt(t))),h=vs(n,u),d=vs(n,m);return n==10&&(u<0&&(h=We(h,-u)),m<0&&(d=We(d,-m))),
o||n==2?(e=h*s,t=d*r):(e=Qd(e,h),t=_l(t,d)),[e,t]}function xi(e,t,n,o){let s=bl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Si=.1,hd={mode:3,pad:Si},fr={pad:0,soft:null,mode:0},kb={min:fr,max:fr};
function hl(e,t,n,o){return wl(n)?$d(e,t,n):(fr.pad=n,fr.soft=o?0:null,fr.mode=o?3:0,$d(e,t,kb))}function Ne(e,t){return e??t}function xb(e,t,n){for(t=Ne(t,0),n=Ne(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function $d(e,t,n){let o=n.min,s=n.max,r=Ne(o.pad,0),a=Ne(s.pad,0),i=Ne(o.hard,-Ie),c=Ne(s.hard,Ie),u=Ne(o.soft,Ie),m=Ne(s.soft,-Ie),h=Ne(o.mode,0),d=Ne(s.mode,0),b=t-e,_=Gn(b),x=Wt(bt(e),
bt(t)),k=Gn(x),O=bt(k-_);(b<1e-24||O>10)&&(b=0,(e==0||t==0)&&(b=1e-24,h==2&&u!=Ie&&(r=0),d==2&&m!=-Ie&&(a=0)));let v=b||x||1e3,N=Gn(v),T=vs(10,tn(N)),z=v*(b==0?e==0?.1:1:r),F=We(Qd(e-z,T/10),24),re=e>=
u&&(h==1||h==3&&F<=u||h==2&&F>=u)?u:Ie,Z=Wt(i,F<re&&e>=re?re:yn(re,F)),pe=v*(b==0?t==0?.1:1:a),K=We(_l(t+pe,T/10),24),R=t<=m&&(d==1||d==3&&K>=m||d==2&&K<=m)?m:-Ie,me=yn(c,K>R&&t<=R?R:Wt(R,K));return Z==
me&&Z==0&&(me=100),[Z,me]}var Sb=new Intl.NumberFormat(Ts?_b.language:"en-US"),Ti=e=>Sb.format(e),nn=Math,pl=nn.PI,bt=nn.abs,tn=nn.floor,gt=nn.round,dn=nn.ceil,yn=nn.min,Wt=nn.max,vs=nn.pow,gd=nn.sign,
Gn=nn.log10,Ud=nn.log2,Tb=(e,t=1)=>nn.sinh(e)*t,ai=(e,t=1)=>nn.asinh(e/t),Ie=1/0;function bd(e){return(Gn((e^e>>31)-(e>>31))|0)+1}function hi(e,t,n){return yn(Wt(e,t),n)}function Vd(e){return typeof e==
"function"}function ke(e){return Vd(e)?e:()=>e}var Ob=()=>{},Jd=e=>e,Gd=(e,t)=>t,Mb=e=>null,_d=e=>!0,wd=(e,t)=>e==t,Cb=/\.\d*?(?=9{6,}|0{6,})/gm,Ho=e=>{if(Yd(e)||$o.has(e))return e;let t=`${e}`,n=t.match(
Cb);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Ho(s)}e${r}`}return We(e,o)};function Do(e,t){return Ho(We(Ho(e/t))*t)}function _l(e,t){return Ho(dn(
Ho(e/t))*t)}function Qd(e,t){return Ho(tn(Ho(e/t))*t)}function We(e,t=0){if(Yd(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return gt(o)/n}var $o=new Map;function Kd(e){return((""+e).split(".")[1]||
"").length}function pr(e,t,n,o){let s=[],r=o.map(Kd);for(let a=t;a<n;a++){let i=bt(a),c=We(vs(e,a),i);for(let u=0;u<o.length;u++){let m=e==10?+`${o[u]}e${a}`:o[u]*c,h=(a>=0?0:i)+(a>=r[u]?0:r[u]),d=e==
10?m:We(m,h);s.push(d),$o.set(d,h)}}return s}var dr={},Oi=[],ks=[null,null],ho=Array.isArray,Yd=Number.isInteger,Pb=e=>e===void 0;function yd(e){return typeof e=="string"}function wl(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function Eb(e){return e!=null&&typeof e=="object"}var Nb=Object.getPrototypeOf(Uint8Array),Zd="__proto__";function xs(e,t=wl){let n;if(ho(e)){let o=e.
find(s=>s!=null);if(ho(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=xs(e[s],t)}else n=e.slice()}else if(e instanceof Nb)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Zd&&(n[o]=xs(e[o],
t))}else n=e;return n}function mt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Zd&&(wl(e[s])?mt(e[s],xs(o[s])):e[s]=xs(o[s]))}return e}var Ab=0,Rb=1,Lb=2;function Fb(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function qb(e,t){if(Wb(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return Bb(a[0])||(a=Ib(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],u=c.length;for(let m=0;m<u;m++)n.add(c[m])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let u=1;u<i.length;u++){let m=i[u],h=Array(s).fill(void 0),d=t?t[a][u]:Rb,b=[];for(let _=0;_<m.length;_++){
let x=m[_],k=r.get(c[_]);x===null?d!=Ab&&(h[k]=x,d==Lb&&b.push(k)):h[k]=x}Fb(h,b,s),o.push(h)}}return o}var Db=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function Ib(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function Wb(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function Bb(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var Xd=[
"January","February","March","April","May","June","July","August","September","October","November","December"],ep=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function tp(e){
return e.slice(0,3)}var Hb=ep.map(tp),jb=Xd.map(tp),zb={MMMM:Xd,MMM:jb,WWWW:ep,WWW:Hb};function ar(e){return(e<10?"0":"")+e}function Ub(e){return(e<10?"00":e<100?"0":"")+e}var Vb={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>ar(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>ar(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>ar(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>ar(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>ar(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Ub(e.getMilliseconds())};function Mi(e,t){t=t||zb;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Vb[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var Jb=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Gb(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Jb?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var np=e=>e%1==0,$l=[1,2,2.5,5],Qb=pr(10,-32,0,$l),op=pr(10,0,32,$l),Kb=op.filter(np),Io=Qb.concat(op),Ci=`
`,sp="{YYYY}",vd=Ci+sp,rp="{M}/{D}",ur=Ci+rp,fl=ur+"/{YY}",lp="{aa}",Yb="{h}:{mm}",ws=Yb+lp,kd=Ci+ws,xd=":{ss}",Fe=null;function ap(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?pr(10,0,3,
$l).filter(np):pr(10,-3,0,$l)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
u=[[a,sp,Fe,Fe,Fe,Fe,Fe,Fe,1],[s*28,"{MMM}",vd,Fe,Fe,Fe,Fe,Fe,1],[s,rp,vd,Fe,Fe,Fe,Fe,Fe,1],[o,"{h}"+lp,fl,Fe,ur,Fe,Fe,Fe,1],[n,ws,fl,Fe,ur,Fe,Fe,Fe,1],[t,xd,fl+" "+ws,Fe,ur+" "+ws,Fe,kd,Fe,1],[e,xd+"\
.{fff}",fl+" "+ws,Fe,ur+" "+ws,Fe,kd,Fe,1]];function m(h){return(d,b,_,x,k,O)=>{let v=[],N=k>=a,T=k>=r&&k<a,z=h(_),F=We(z*e,3),re=ii(z.getFullYear(),N?0:z.getMonth(),T||N?1:z.getDate()),Z=We(re*e,3);if(T||
N){let pe=T?k/r:0,K=N?k/a:0,R=F==Z?F:We(ii(re.getFullYear()+K,re.getMonth()+pe,1)*e,3),me=new Date(gt(R/e)),U=me.getFullYear(),ne=me.getMonth();for(let Y=0;R<=x;Y++){let xe=ii(U+K*Y,ne+pe*Y,1),G=xe-h(
We(xe*e,3));R=We((+xe+G)*e,3),R<=x&&v.push(R)}}else{let pe=k>=s?s:k,K=tn(_)-tn(F),R=Z+K+_l(F-Z,pe);v.push(R);let me=h(R),U=me.getHours()+me.getMinutes()/n+me.getSeconds()/o,ne=k/o,Y=d.axes[b]._space,xe=O/
Y;for(;R=We(R+k,e==1?0:3),!(R>x);)if(ne>1){let G=tn(We(U+ne,6))%24,Me=h(R).getHours()-G;Me>1&&(Me=-1),R-=Me*o,U=(U+ne)%24;let qe=v[v.length-1];We((R-qe)/k,3)*xe>=.7&&v.push(R)}else v.push(R)}return v}}
return[c,u,m]}var[Zb,Xb,e0]=ap(1),[t0,n0,o0]=ap(.001);pr(2,-53,53,[1]);function Sd(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Td(e,t){return(n,o,s,r,a)=>{
let i=t.find(_=>a>=_[0])||t[t.length-1],c,u,m,h,d,b;return o.map(_=>{let x=e(_),k=x.getFullYear(),O=x.getMonth(),v=x.getDate(),N=x.getHours(),T=x.getMinutes(),z=x.getSeconds(),F=k!=c&&i[2]||O!=u&&i[3]||
v!=m&&i[4]||N!=h&&i[5]||T!=d&&i[6]||z!=b&&i[7]||i[1];return c=k,u=O,m=v,h=N,d=T,b=z,F(x)})}}function s0(e,t){let n=Mi(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function ii(e,t,n){return new Date(e,t,n)}
function Od(e,t){return t(e)}var r0="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Md(e,t){return(n,o,s,r)=>r==null?vi:t(e(o))}function l0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function a0(e,t){return e.series[t].fill(e,t)}var i0={show:!0,live:!0,isolate:!1,mount:Ob,markers:{show:!0,width:2,stroke:l0,fill:a0,dash:"solid"},idx:null,idxs:null,values:[]};
function c0(e,t){let n=e.cursor.points,o=fn(),s=n.size(e,t);Ke(o,ir,s),Ke(o,cr,s);let r=s/-2;Ke(o,"marginLeft",r),Ke(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ke(o,"borderWidth",a),o}function u0(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function f0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function d0(e,t){return e.series[t].points.size}var ci=[0,0];function p0(e,t,n){return ci[0]=
t,ci[1]=n,ci}function dl(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ui(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var m0={show:!0,x:!0,y:!0,lock:!1,move:p0,points:{one:!1,
show:c0,size:d0,width:0,stroke:f0,fill:u0},bind:{mousedown:dl,mouseup:dl,click:dl,dblclick:dl,mousemove:ui,mouseleave:ui,mouseenter:ui},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},ip={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Pi=mt({},ip,{filter:Gd}),cp=mt({},Pi,{size:10}),up=mt({},ip,{show:!1}),Ei='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',fp="bold "+Ei,dp=1.5,Cd={show:!0,scale:"x",stroke:yi,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:fp,
side:2,grid:Pi,ticks:cp,border:up,font:Ei,lineGap:dp,rotate:0},h0="Value",$0="Time",Pd={show:!0,scale:"x",auto:!1,sorted:1,min:Ie,max:-Ie,idxs:[]};function g0(e,t,n,o,s){return t.map(r=>r==null?"":Ti(
r))}function b0(e,t,n,o,s,r,a){let i=[],c=$o.get(s)||0;n=a?n:We(_l(n,s),c);for(let u=n;u<=o;u=We(u+s,c))i.push(Object.is(u,-0)?0:u);return i}function $i(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,u=c==10?Gn:Ud,m=tn(u(n));s=vs(c,m),c==10&&(s=Io[wn(s,Io)]);let h=n,d=s*c;c==10&&(d=Io[wn(d,Io)]);do i.push(h),h=h+s,c==10&&!$o.has(h)&&(h=We(h,$o.get(s))),h>=d&&(s=h,d=s*c,c==10&&(d=Io[wn(d,Io)]));while(h<=
o);return i}function _0(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,u=o>c?$i(e,t,Wt(c,n),o,s):[c],m=o>=0&&n<=0?[0]:[];return(n<-c?$i(e,t,Wt(c,-o),-n,s):[c]).reverse().map(d=>-d).concat(m,u)}var pp=/./,
w0=/[12357]/,y0=/[125]/,Ed=/1/,gi=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function v0(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,u=r.
_space,m=c(10,a),h=c(9,a)-m>=u?pp:c(7,a)-m>=u?w0:c(5,a)-m>=u?y0:Ed;if(h==Ed){let d=bt(c(1,a)-m);if(d<u)return gi(t.slice().reverse(),i.distr,h,dn(u/d)).reverse()}return gi(t,i.distr,h,1)}function k0(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,u=bt(c(1,a)-c(2,a));return u<i?gi(t.slice().reverse(),3,pp,dn(i/u)).reverse():t}function x0(e,t,n,o){return o==null?vi:t==null?"":Ti(t)}var Nd={show:!0,
scale:"y",stroke:yi,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:fp,side:3,grid:Pi,ticks:cp,border:up,font:Ei,lineGap:dp,rotate:0};function S0(e,t){let n=3+(e||1)*2;return We(n*t,
3)}function T0(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=bt(a-r),c=e.series[t],u=i/(c.points.space*Re);return o[1]-o[0]<=u}var Ad={scale:null,
auto:!0,sorted:0,min:Ie,max:-Ie},mp=(e,t,n,o,s)=>s,Rd={show:!0,auto:!0,sorted:0,gaps:mp,alpha:1,facets:[mt({},Ad,{scale:"x"}),mt({},Ad,{scale:"y"})]},Ld={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:mp,alpha:1,points:{show:T0,filter:null},values:null,min:Ie,max:-Ie,idxs:[],path:null,clip:null};function O0(e,t,n,o,s){return n/10}var hp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},M0=mt({},hp,{time:!1,ori:1}),Fd={};function $p(e,t){let n=Fd[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,u){for(let m=0;m<
n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,a,i,c,u)}},e!=null&&(Fd[e]=n)),n}var Ss=1,bi=2;function jo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
u=o==2?r[1]:r[t],m=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],d=i.left,b=i.top,_=i.width,x=i.height,k=e.valToPosH,O=e.valToPosV;return m.ori==0?n(s,c,u,m,h,k,
O,d,b,_,x,vl,Os,xl,bp,wp):n(s,c,u,m,h,O,k,b,d,x,_,kl,Ms,Ri,_p,yp)}function Ni(e,t){let n=0,o=0,s=Ne(e.bands,Oi);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function C0(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Qn(e,t,n,o,s,r){return jo(e,t,(a,i,c,u,m,h,d,b,_,x,k)=>{let O=a.pxRound,v=u.dir*(u.ori==0?1:-1),N=u.ori==0?Os:Ms,T,z;v==1?(T=n,z=o):(T=o,z=n);let F=O(h(i[T],u,x,b)),re=O(d(c[T],m,k,_)),
Z=O(h(i[z],u,x,b)),pe=O(d(r==1?m.max:m.min,m,k,_)),K=new Path2D(s);return N(K,Z,pe),N(K,F,pe),N(K,F,re),K})}function yl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?xl:Ri,c=n;for(let h=0;h<
e.length;h++){let d=e[h];if(d[1]>d[0]){let b=d[0]-c;b>0&&i(a,c,o,b,o+r),c=d[1]}}let u=n+s-c,m=10;u>0&&i(a,c,o-m/2,u,o+r+m)}return a}function P0(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Ai(e,t,n,o,s,r,a){let i=[],c=e.length;for(let u=s==1?n:o;u>=n&&u<=o;u+=s)if(t[u]===null){let h=u,d=u;if(s==1)for(;++u<=o&&t[u]===null;)d=u;else for(;--u>=n&&t[u]===null;)d=u;let b=r(e[h]),_=d==
h?b:r(e[d]),x=h-s;b=a<=0&&x>=0&&x<c?r(e[x]):b;let O=d+s;_=a>=0&&O>=0&&O<c?r(e[O]):_,_>=b&&i.push([b,_])}return i}function qd(e){return e==0?Jd:e==1?gt:t=>Do(t,e)}function gp(e){let t=e==0?vl:kl,n=e==0?
(s,r,a,i,c,u)=>{s.arcTo(r,a,i,c,u)}:(s,r,a,i,c,u)=>{s.arcTo(a,r,c,i,u)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,u=0,m=0)=>{u==0&&m==0?o(s,r,a,i,c):(u=yn(u,
i/2,c/2),m=yn(m,i/2,c/2),t(s,r+u,a),n(s,r+i,a,r+i,a+c,u),n(s,r+i,a+c,r,a+c,m),n(s,r,a+c,r,a,m),n(s,r,a,r+i,a,u),s.closePath())}}var vl=(e,t,n)=>{e.moveTo(t,n)},kl=(e,t,n)=>{e.moveTo(n,t)},Os=(e,t,n)=>{
e.lineTo(t,n)},Ms=(e,t,n)=>{e.lineTo(n,t)},xl=gp(0),Ri=gp(1),bp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},_p=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},wp=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},yp=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function vp(e){return(t,n,o,s,r)=>jo(t,n,(a,i,c,u,m,h,d,b,_,x,k)=>{let{pxRound:O,points:v}=a,N,T;u.ori==0?(N=vl,T=bp):(N=kl,T=_p);let z=We(v.width*Re,3),F=(v.size-v.width)/
2*Re,re=We(F*2,3),Z=new Path2D,pe=new Path2D,{left:K,top:R,width:me,height:U}=t.bbox;xl(pe,K-re,R-re,me+re*2,U+re*2);let ne=Y=>{if(c[Y]!=null){let xe=O(h(i[Y],u,x,b)),G=O(d(c[Y],m,k,_));N(Z,xe+F,G),T(
Z,xe,G,F,0,pl*2)}};if(r)r.forEach(ne);else for(let Y=o;Y<=s;Y++)ne(Y);return{stroke:z>0?Z:null,fill:Z,clip:pe,flags:Ss|bi}})}function kp(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var E0=kp(Os),N0=kp(Ms);function xp(e){let t=Ne(e?.alignGaps,0);return(n,o,s,r)=>jo(n,o,(a,i,c,u,m,h,d,b,_,x,k)=>{[s,r]=gl(c,s,r);let O=a.pxRound,v=U=>O(h(U,u,x,b)),N=U=>O(d(U,m,k,
_)),T,z;u.ori==0?(T=Os,z=E0):(T=Ms,z=N0);let F=u.dir*(u.ori==0?1:-1),re={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Ss},Z=re.stroke,pe=!1;if(r-s>=x*4){let U=V=>n.posToVal(V,u.key,
!0),ne=null,Y=null,xe,G,Bt,Ye=v(i[F==1?s:r]),Me=v(i[s]),qe=v(i[r]),$e=U(F==1?Me+1:qe-1);for(let V=F==1?s:r;V>=s&&V<=r;V+=F){let ht=i[V],Ze=(F==1?ht<$e:ht>$e)?Ye:v(ht),Le=c[V];Ze==Ye?Le!=null?(G=Le,ne==
null?(T(Z,Ze,N(G)),xe=ne=Y=G):G<ne?ne=G:G>Y&&(Y=G)):Le===null&&(pe=!0):(ne!=null&&z(Z,Ye,N(ne),N(Y),N(xe),N(G)),Le!=null?(G=Le,T(Z,Ze,N(G)),ne=Y=xe=G):(ne=Y=null,Le===null&&(pe=!0)),Ye=Ze,$e=U(Ye+F))}
ne!=null&&ne!=Y&&Bt!=Ye&&z(Z,Ye,N(ne),N(Y),N(xe),N(G))}else for(let U=F==1?s:r;U>=s&&U<=r;U+=F){let ne=c[U];ne===null?pe=!0:ne!=null&&T(Z,v(i[U]),N(ne))}let[R,me]=Ni(n,o);if(a.fill!=null||R!=0){let U=re.
fill=new Path2D(Z),ne=a.fillTo(n,o,a.min,a.max,R),Y=N(ne),xe=v(i[s]),G=v(i[r]);F==-1&&([G,xe]=[xe,G]),T(U,G,Y),T(U,xe,Y)}if(!a.spanGaps){let U=[];pe&&U.push(...Ai(i,c,s,r,F,v,t)),re.gaps=U=a.gaps(n,o,
s,r,U),re.clip=yl(U,u.ori,b,_,x,k)}return me!=0&&(re.band=me==2?[Qn(n,o,s,r,Z,-1),Qn(n,o,s,r,Z,1)]:Qn(n,o,s,r,Z,me)),re})}function A0(e){let t=Ne(e.align,1),n=Ne(e.ascDesc,!1),o=Ne(e.alignGaps,0),s=Ne(
e.extend,!1);return(r,a,i,c)=>jo(r,a,(u,m,h,d,b,_,x,k,O,v,N)=>{[i,c]=gl(h,i,c);let T=u.pxRound,{left:z,width:F}=r.bbox,re=Me=>T(_(Me,d,v,k)),Z=Me=>T(x(Me,b,N,O)),pe=d.ori==0?Os:Ms,K={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:Ss},R=K.stroke,me=d.dir*(d.ori==0?1:-1),U=Z(h[me==1?i:c]),ne=re(m[me==1?i:c]),Y=ne,xe=ne;s&&t==-1&&(xe=z,pe(R,xe,U)),pe(R,ne,U);for(let Me=me==1?i:c;Me>=i&&
Me<=c;Me+=me){let qe=h[Me];if(qe==null)continue;let $e=re(m[Me]),V=Z(qe);t==1?pe(R,$e,U):pe(R,Y,V),pe(R,$e,V),U=V,Y=$e}let G=Y;s&&t==1&&(G=z+F,pe(R,G,U));let[Bt,Ye]=Ni(r,a);if(u.fill!=null||Bt!=0){let Me=K.
fill=new Path2D(R),qe=u.fillTo(r,a,u.min,u.max,Bt),$e=Z(qe);pe(Me,G,$e),pe(Me,xe,$e)}if(!u.spanGaps){let Me=[];Me.push(...Ai(m,h,i,c,me,re,o));let qe=u.width*Re/2,$e=n||t==1?qe:-qe,V=n||t==-1?-qe:qe;Me.
forEach(ht=>{ht[0]+=$e,ht[1]+=V}),K.gaps=Me=u.gaps(r,a,i,c,Me),K.clip=yl(Me,d.ori,k,O,v,N)}return Ye!=0&&(K.band=Ye==2?[Qn(r,a,i,c,R,-1),Qn(r,a,i,c,R,1)]:Qn(r,a,i,c,R,Ye)),K})}function Dd(e,t,n,o,s,r,a=Ie){
if(e.length>1){let i=null;for(let c=0,u=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let m=bt(e[c]-e[i]);m<u&&(u=m,a=bt(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function R0(e){e=e||dr;let t=Ne(
e.size,[.6,Ie,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=ke(s),a=1-t[0],i=Ne(t[1],Ie),c=Ne(t[2],1),u=Ne(e.disp,dr),m=Ne(e.each,b=>{}),{fill:h,stroke:d}=u;return(b,_,x,k)=>jo(
b,_,(O,v,N,T,z,F,re,Z,pe,K,R)=>{let me=O.pxRound,U=n,ne=o*Re,Y=i*Re,xe=c*Re,G,Bt;T.ori==0?[G,Bt]=r(b,_):[Bt,G]=r(b,_);let Ye=T.dir*(T.ori==0?1:-1),Me=T.ori==0?xl:Ri,qe=T.ori==0?m:(B,Be,$t,Jo,_o,kn,wo)=>{
m(B,Be,$t,_o,Jo,wo,kn)},$e=Ne(b.bands,Oi).find(B=>B.series[0]==_),V=$e!=null?$e.dir:0,ht=O.fillTo(b,_,O.min,O.max,V),Lt=me(re(ht,z,R,pe)),Ze,Le,pn,Vt=K,st=me(O.width*Re),vn=!1,Fn=null,on=null,Xn=null,
zo=null;h!=null&&(st==0||d!=null)&&(vn=!0,Fn=h.values(b,_,x,k),on=new Map,new Set(Fn).forEach(B=>{B!=null&&on.set(B,new Path2D)}),st>0&&(Xn=d.values(b,_,x,k),zo=new Map,new Set(Xn).forEach(B=>{B!=null&&
zo.set(B,new Path2D)})));let{x0:Uo,size:Ls}=u;if(Uo!=null&&Ls!=null){U=1,v=Uo.values(b,_,x,k),Uo.unit==2&&(v=v.map($t=>b.posToVal(Z+$t*K,T.key,!0)));let B=Ls.values(b,_,x,k);Ls.unit==2?Le=B[0]*K:Le=F(
B[0],T,K,Z)-F(0,T,K,Z),Vt=Dd(v,N,F,T,K,Z,Vt),pn=Vt-Le+ne}else Vt=Dd(v,N,F,T,K,Z,Vt),pn=Vt*a+ne,Le=Vt-pn;pn<1&&(pn=0),st>=Le/2&&(st=0),pn<5&&(me=Jd);let mr=pn>0,go=Vt-pn-(mr?st:0);Le=me(hi(go,xe,Y)),Ze=
(U==0?Le/2:U==Ye?0:Le)-U*Ye*((U==0?ne/2:0)+(mr?st/2:0));let Ft={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Vo=vn?null:new Path2D,qn=null;if($e!=null)qn=b.data[$e.series[1]];else{let{
y0:B,y1:Be}=u;B!=null&&Be!=null&&(N=Be.values(b,_,x,k),qn=B.values(b,_,x,k))}let bo=G*Le,fe=Bt*Le;for(let B=Ye==1?x:k;B>=x&&B<=k;B+=Ye){let Be=N[B];if(Be==null)continue;if(qn!=null){let Ht=qn[B]??0;if(Be-
Ht==0)continue;Lt=re(Ht,z,R,pe)}let $t=T.distr!=2||u!=null?v[B]:B,Jo=F($t,T,K,Z),_o=re(Ne(Be,ht),z,R,pe),kn=me(Jo-Ze),wo=me(Wt(_o,Lt)),Jt=me(yn(_o,Lt)),sn=wo-Jt;if(Be!=null){let Ht=Be<0?fe:bo,mn=Be<0?
bo:fe;vn?(st>0&&Xn[B]!=null&&Me(zo.get(Xn[B]),kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),Fn[B]!=null&&Me(on.get(Fn[B]),kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn)):Me(Vo,kn,Jt+tn(st/2),Le,Wt(0,sn-st),Ht,mn),qe(b,_,
B,kn-st/2,Jt,Le+st,sn)}}return st>0?Ft.stroke=vn?zo:Vo:vn||(Ft._fill=O.width==0?O._fill:O._stroke??O._fill,Ft.width=0),Ft.fill=vn?on:Vo,Ft})}function L0(e,t){let n=Ne(t?.alignGaps,0);return(o,s,r,a)=>jo(
o,s,(i,c,u,m,h,d,b,_,x,k,O)=>{[r,a]=gl(u,r,a);let v=i.pxRound,N=G=>v(d(G,m,k,_)),T=G=>v(b(G,h,O,x)),z,F,re;m.ori==0?(z=vl,re=Os,F=wp):(z=kl,re=Ms,F=yp);let Z=m.dir*(m.ori==0?1:-1),pe=N(c[Z==1?r:a]),K=pe,
R=[],me=[];for(let G=Z==1?r:a;G>=r&&G<=a;G+=Z)if(u[G]!=null){let Ye=c[G],Me=N(Ye);R.push(K=Me),me.push(T(u[G]))}let U={stroke:e(R,me,z,re,F,v),fill:null,clip:null,band:null,gaps:null,flags:Ss},ne=U.stroke,
[Y,xe]=Ni(o,s);if(i.fill!=null||Y!=0){let G=U.fill=new Path2D(ne),Bt=i.fillTo(o,s,i.min,i.max,Y),Ye=T(Bt);re(G,K,Ye),re(G,pe,Ye)}if(!i.spanGaps){let G=[];G.push(...Ai(c,u,r,a,Z,N,n)),U.gaps=G=i.gaps(o,
s,r,a,G),U.clip=yl(G,m.ori,_,x,k,O)}return xe!=0&&(U.band=xe==2?[Qn(o,s,r,a,ne,-1),Qn(o,s,r,a,ne,1)]:Qn(o,s,r,a,ne,xe)),U})}function F0(e){return L0(q0,e)}function q0(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),u=Array(a-1),m=Array(a-1),h=Array(a-1);for(let d=0;d<a-1;d++)m[d]=t[d+1]-t[d],h[d]=e[d+1]-e[d],u[d]=m[d]/h[d];c[0]=
u[0];for(let d=1;d<a-1;d++)u[d]===0||u[d-1]===0||u[d-1]>0!=u[d]>0?c[d]=0:(c[d]=3*(h[d-1]+h[d])/((2*h[d]+h[d-1])/u[d-1]+(h[d]+2*h[d-1])/u[d]),isFinite(c[d])||(c[d]=0));c[a-1]=u[a-2];for(let d=0;d<a-1;d++)
s(i,e[d]+h[d]/3,t[d]+c[d]*h[d]/3,e[d+1]-h[d]/3,t[d+1]-c[d+1]*h[d]/3,e[d+1],t[d+1])}return i}var _i=new Set;function Id(){for(let e of _i)e.syncRect(!0)}Ts&&(Bo(gb,ys,Id),Bo(bb,ys,Id,!0),Bo(ml,ys,()=>{
Ot.pxRatio=Re}));var D0=xp(),I0=vp();function Wd(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>wi(r,a,t,n))}function W0(e,t){return e.map((n,o)=>o==0?{}:mt({},
t,n))}function wi(e,t,n,o){return mt({},t==0?n:o,e)}function Sp(e,t,n){return t==null?ks:[t,n]}var B0=Sp;function H0(e,t,n){return t==null?ks:hl(t,n,Si,!0)}function Tp(e,t,n,o){return t==null?ks:bl(t,
n,e.scales[o].log,!1)}var j0=Tp;function Op(e,t,n,o){return t==null?ks:xi(t,n,e.scales[o].log,!1)}var z0=Op;function U0(e,t,n,o,s){let r=Wt(bd(e),bd(t)),a=t-e,i=wn(s/o*a,n);do{let c=n[i],u=o*c/a;if(u>=
s&&r+(c<5?$o.get(c):0)<=17)return[c,u]}while(++i<n.length);return[0,0]}function Bd(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=gt((n=+s)*Re))+"px"),[e,t,n]}function V0(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=We(t[2]*Re,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function Ot(e,t,n){let o={mode:Ne(e.mode,1)},s=o.mode;function r(f,p,$,g){let w=p.valToPct(f);return g+$*(p.dir==-1?1-w:w)}
function a(f,p,$,g){let w=p.valToPct(f);return g+$*(p.dir==-1?w:1-w)}function i(f,p,$,g){return p.ori==0?r(f,p,$,g):a(f,p,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let u=o.root=fn(Xg);if(e.
id!=null&&(u.id=e.id),en(u,e.class),e.title){let f=fn(nb,u);f.textContent=e.title}let m=_n("canvas"),h=o.ctx=m.getContext("2d"),d=fn(ob,u);Bo("click",d,f=>{f.target===_&&(Ue!=ss||Xe!=rs)&&Ct.click(o,f)},
!0);let b=o.under=fn(sb,d);d.appendChild(m);let _=o.over=fn(rb,d);e=xs(e);let x=+Ne(e.pxAlign,1),k=qd(x);(e.plugins||[]).forEach(f=>{f.opts&&(e=f.opts(o,e)||e)});let O=e.ms||.001,v=o.series=s==1?Wd(e.
series||[],Pd,Ld,!1):W0(e.series||[null],Rd),N=o.axes=Wd(e.axes||[],Cd,Nd,!0),T=o.scales={},z=o.bands=e.bands||[];z.forEach(f=>{f.fill=ke(f.fill||null),f.dir=Ne(f.dir,-1)});let F=s==2?v[1].facets[0].scale:
v[0].scale,re={axes:gh,series:dh},Z=(e.drawOrder||["axes","series"]).map(f=>re[f]);function pe(f){let p=f.distr==3?$=>Gn($>0?$:f.clamp(o,$,f.min,f.max,f.key)):f.distr==4?$=>ai($,f.asinh):f.distr==100?
$=>f.fwd($):$=>$;return $=>{let g=p($),{_min:w,_max:y}=f,S=y-w;return(g-w)/S}}function K(f){let p=T[f];if(p==null){let $=(e.scales||dr)[f]||dr;if($.from!=null){K($.from);let g=mt({},T[$.from],$,{key:f});
g.valToPct=pe(g),T[f]=g}else{p=T[f]=mt({},f==F?hp:M0,$),p.key=f;let g=p.time,w=p.range,y=ho(w);if((f!=F||s==2&&!g)&&(y&&(w[0]==null||w[1]==null)&&(w={min:w[0]==null?hd:{mode:1,hard:w[0],soft:w[0]},max:w[1]==
null?hd:{mode:1,hard:w[1],soft:w[1]}},y=!1),!y&&wl(w))){let S=w;w=(P,A,D)=>A==null?ks:hl(A,D,S)}p.range=ke(w||(g?B0:f==F?p.distr==3?j0:p.distr==4?z0:Sp:p.distr==3?Tp:p.distr==4?Op:H0)),p.auto=ke(y?!1:
p.auto),p.clamp=ke(p.clamp||O0),p._min=p._max=null,p.valToPct=pe(p)}}}K("x"),K("y"),s==1&&v.forEach(f=>{K(f.scale)}),N.forEach(f=>{K(f.scale)});for(let f in e.scales)K(f);let R=T[F],me=R.distr,U,ne;R.
ori==0?(en(u,eb),U=r,ne=a):(en(u,tb),U=a,ne=r);let Y={};for(let f in T){let p=T[f];(p.min!=null||p.max!=null)&&(Y[f]={min:p.min,max:p.max},p.min=p.max=null)}let xe=e.tzDate||(f=>new Date(gt(f/O))),G=e.
fmtDate||Mi,Bt=O==1?e0(xe):o0(xe),Ye=Td(xe,Sd(O==1?Xb:n0,G)),Me=Md(xe,Od(r0,G)),qe=[],$e=o.legend=mt({},i0,e.legend),V=o.cursor=mt({},m0,{drag:{y:s==2}},e.cursor),ht=$e.show,Lt=V.show,Ze=$e.markers;$e.
idxs=qe,Ze.width=ke(Ze.width),Ze.dash=ke(Ze.dash),Ze.stroke=ke(Ze.stroke),Ze.fill=ke(Ze.fill);let Le,pn,Vt,st=[],vn=[],Fn,on=!1,Xn={};if($e.live){let f=v[1]?v[1].values:null;on=f!=null,Fn=on?f(o,1,0):
{_:0};for(let p in Fn)Xn[p]=vi}if(ht)if(Le=_n("table",fb,u),Vt=_n("tbody",null,Le),$e.mount(o,Le),on){pn=_n("thead",null,Le,Vt);let f=_n("tr",null,pn);_n("th",null,f);for(var zo in Fn)_n("th",nd,f).textContent=
zo}else en(Le,pb),$e.live&&en(Le,db);let Uo={show:!0},Ls={show:!1};function mr(f,p){if(p==0&&(on||!$e.live||s==2))return ks;let $=[],g=_n("tr",mb,Vt,Vt.childNodes[p]);en(g,f.class),f.show||en(g,Wo);let w=_n(
"th",null,g);if(Ze.show){let P=fn(hb,w);if(p>0){let A=Ze.width(o,p);A&&(P.style.border=A+"px "+Ze.dash(o,p)+" "+Ze.stroke(o,p)),P.style.background=Ze.fill(o,p)}}let y=fn(nd,w);f.label instanceof HTMLElement?
y.appendChild(f.label):y.textContent=f.label,p>0&&(Ze.show||(y.style.color=f.width>0?Ze.stroke(o,p):Ze.fill(o,p)),Ft("click",w,P=>{if(V._lock)return;vo(P);let A=v.indexOf(f);if((P.ctrlKey||P.metaKey)!=
$e.isolate){let D=v.some((I,j)=>j>0&&j!=A&&I.show);v.forEach((I,j)=>{j>0&&Sn(j,D?j==A?Uo:Ls:Uo,!0,pt.setSeries)})}else Sn(A,{show:!f.show},!0,pt.setSeries)},!1),Qo&&Ft(ld,w,P=>{V._lock||(vo(P),Sn(v.indexOf(
f),as,!0,pt.setSeries))},!1));for(var S in Fn){let P=_n("td",$b,g);P.textContent="--",$.push(P)}return[g,$]}let go=new Map;function Ft(f,p,$,g=!0){let w=go.get(p)||{},y=V.bind[f](o,p,$,g);y&&(Bo(f,p,w[f]=
y),go.set(p,w))}function Vo(f,p,$){let g=go.get(p)||{};for(let w in g)(f==null||w==f)&&(mi(w,p,g[w]),delete g[w]);f==null&&go.delete(p)}let qn=0,bo=0,fe=0,B=0,Be=0,$t=0,Jo=Be,_o=$t,kn=fe,wo=B,Jt=0,sn=0,
Ht=0,mn=0;o.bbox={};let Ll=!1,hr=!1,Go=!1,yo=!1,$r=!1,rn=!1;function Fl(f,p,$){($||f!=o.width||p!=o.height)&&Ki(f,p),es(!1),Go=!0,hr=!0,ts()}function Ki(f,p){o.width=qn=fe=f,o.height=bo=B=p,Be=$t=0,rh(),
lh();let $=o.bbox;Jt=$.left=Do(Be*Re,.5),sn=$.top=Do($t*Re,.5),Ht=$.width=Do(fe*Re,.5),mn=$.height=Do(B*Re,.5)}let nh=3;function oh(){let f=!1,p=0;for(;!f;){p++;let $=hh(p),g=$h(p);f=p==nh||$&&g,f||(Ki(
o.width,o.height),hr=!0)}}function sh({width:f,height:p}){Fl(f,p)}o.setSize=sh;function rh(){let f=!1,p=!1,$=!1,g=!1;N.forEach((w,y)=>{if(w.show&&w._show){let{side:S,_size:P}=w,A=S%2,D=w.label!=null?w.
labelSize:0,I=P+D;I>0&&(A?(fe-=I,S==3?(Be+=I,g=!0):$=!0):(B-=I,S==0?($t+=I,f=!0):p=!0))}}),ko[0]=f,ko[1]=$,ko[2]=p,ko[3]=g,fe-=eo[1]+eo[3],Be+=eo[3],B-=eo[2]+eo[0],$t+=eo[0]}function lh(){let f=Be+fe,
p=$t+B,$=Be,g=$t;function w(y,S){switch(y){case 1:return f+=S,f-S;case 2:return p+=S,p-S;case 3:return $-=S,$+S;case 0:return g-=S,g+S}}N.forEach((y,S)=>{if(y.show&&y._show){let P=y.side;y._pos=w(P,y.
_size),y.label!=null&&(y._lpos=w(P,y.labelSize))}})}if(V.dataIdx==null){let f=V.hover,p=f.skip=new Set(f.skip??[]);p.add(void 0);let $=f.prox=ke(f.prox),g=f.bias??=0;V.dataIdx=(w,y,S,P)=>{if(y==0)return S;
let A=S,D=$(w,y,S,P)??Ie,I=D>=0&&D<Ie,j=R.ori==0?fe:B,oe=V.left,Ae=t[0],Ce=t[y];if(p.has(Ce[S])){A=null;let _e=null,X=null,J;if(g==0||g==-1)for(J=S;_e==null&&J-- >0;)p.has(Ce[J])||(_e=J);if(g==0||g==1)
for(J=S;X==null&&J++<Ce.length;)p.has(Ce[J])||(X=J);if(_e!=null||X!=null)if(I){let Je=_e==null?-1/0:U(Ae[_e],R,j,0),ct=X==null?1/0:U(Ae[X],R,j,0),xt=oe-Je,De=ct-oe;xt<=De?xt<=D&&(A=_e):De<=D&&(A=X)}else
A=X==null?_e:_e==null?X:S-_e<=X-S?_e:X}else I&&bt(oe-U(Ae[S],R,j,0))>D&&(A=null);return A}}let vo=f=>{V.event=f};V.idxs=qe,V._lock=!1;let Pt=V.points;Pt.show=ke(Pt.show),Pt.size=ke(Pt.size),Pt.stroke=
ke(Pt.stroke),Pt.width=ke(Pt.width),Pt.fill=ke(Pt.fill);let xn=o.focus=mt({},e.focus||{alpha:.3},V.focus),Qo=xn.prox>=0,Ko=Qo&&Pt.one,ln=[],Yo=[],Zo=[];function Yi(f,p){let $=Pt.show(o,p);if($ instanceof
HTMLElement)return en($,ub),en($,f.class),Rn($,-10,-10,fe,B),_.insertBefore($,ln[p]),$}function Zi(f,p){if(s==1||p>0){let $=s==1&&T[f.scale].time,g=f.value;f.value=$?yd(g)?Md(xe,Od(g,G)):g||Me:g||x0,f.
label=f.label||($?$0:h0)}if(Ko||p>0){f.width=f.width==null?1:f.width,f.paths=f.paths||D0||Mb,f.fillTo=ke(f.fillTo||C0),f.pxAlign=+Ne(f.pxAlign,x),f.pxRound=qd(f.pxAlign),f.stroke=ke(f.stroke||null),f.
fill=ke(f.fill||null),f._stroke=f._fill=f._paths=f._focus=null;let $=S0(Wt(1,f.width),1),g=f.points=mt({},{size:$,width:Wt(1,$*.2),stroke:f.stroke,space:$*2,paths:I0,_stroke:null,_fill:null},f.points);
g.show=ke(g.show),g.filter=ke(g.filter),g.fill=ke(g.fill),g.stroke=ke(g.stroke),g.paths=ke(g.paths),g.pxAlign=f.pxAlign}if(ht){let $=mr(f,p);st.splice(p,0,$[0]),vn.splice(p,0,$[1]),$e.values.push(null)}
if(Lt){qe.splice(p,0,null);let $=null;Ko?p==0&&($=Yi(f,p)):p>0&&($=Yi(f,p)),ln.splice(p,0,$),Yo.splice(p,0,0),Zo.splice(p,0,0)}kt("addSeries",p)}function ah(f,p){p=p??v.length,f=s==1?wi(f,p,Pd,Ld):wi(
f,p,{},Rd),v.splice(p,0,f),Zi(v[p],p)}o.addSeries=ah;function ih(f){if(v.splice(f,1),ht){$e.values.splice(f,1),vn.splice(f,1);let p=st.splice(f,1)[0];Vo(null,p.firstChild),p.remove()}Lt&&(qe.splice(f,
1),ln.splice(f,1)[0].remove(),Yo.splice(f,1),Zo.splice(f,1)),kt("delSeries",f)}o.delSeries=ih;let ko=[!1,!1,!1,!1];function ch(f,p){if(f._show=f.show,f.show){let $=f.side%2,g=T[f.scale];g==null&&(f.scale=
$?v[1].scale:F,g=T[f.scale]);let w=g.time;f.size=ke(f.size),f.space=ke(f.space),f.rotate=ke(f.rotate),ho(f.incrs)&&f.incrs.forEach(S=>{!$o.has(S)&&$o.set(S,Kd(S))}),f.incrs=ke(f.incrs||(g.distr==2?Kb:
w?O==1?Zb:t0:Io)),f.splits=ke(f.splits||(w&&g.distr==1?Bt:g.distr==3?$i:g.distr==4?_0:b0)),f.stroke=ke(f.stroke),f.grid.stroke=ke(f.grid.stroke),f.ticks.stroke=ke(f.ticks.stroke),f.border.stroke=ke(f.
border.stroke);let y=f.values;f.values=ho(y)&&!ho(y[0])?ke(y):w?ho(y)?Td(xe,Sd(y,G)):yd(y)?s0(xe,y):y||Ye:y||g0,f.filter=ke(f.filter||(g.distr>=3&&g.log==10?v0:g.distr==3&&g.log==2?k0:Gd)),f.font=Bd(f.
font),f.labelFont=Bd(f.labelFont),f._size=f.size(o,null,p,0),f._space=f._rotate=f._incrs=f._found=f._splits=f._values=null,f._size>0&&(ko[p]=!0,f._el=fn(lb,d))}}function Fs(f,p,$,g){let[w,y,S,P]=$,A=p%
2,D=0;return A==0&&(P||y)&&(D=p==0&&!w||p==2&&!S?gt(Cd.size/3):0),A==1&&(w||S)&&(D=p==1&&!y||p==3&&!P?gt(Nd.size/2):0),D}let Xi=o.padding=(e.padding||[Fs,Fs,Fs,Fs]).map(f=>ke(Ne(f,Fs))),eo=o._padding=
Xi.map((f,p)=>f(o,p,ko,0)),Mt,_t=null,wt=null,gr=s==1?v[0].idxs:null,hn=null,qs=!1;function ec(f,p){if(t=f??[],o.data=o._data=t,s==2){Mt=0;for(let $=1;$<v.length;$++)Mt+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),hn=t[0],Mt=hn.length;let $=t;if(me==2){$=t.slice();let g=$[0]=Array(Mt);for(let w=0;w<Mt;w++)g[w]=w}o._data=t=$}if(es(!0),kt("setData"),me==2&&(Go=!0),p!==!1){let $=R;$.auto(
o,qs)?ql():no(F,$.min,$.max),yo=yo||V.left>=0,rn=!0,ts()}}o.setData=ec;function ql(){qs=!0;let f,p;s==1&&(Mt>0?(_t=gr[0]=0,wt=gr[1]=Mt-1,f=t[0][_t],p=t[0][wt],me==2?(f=_t,p=wt):f==p&&(me==3?[f,p]=bl(f,
f,R.log,!1):me==4?[f,p]=xi(f,f,R.log,!1):R.time?p=f+gt(86400/O):[f,p]=hl(f,p,Si,!0))):(_t=gr[0]=f=null,wt=gr[1]=p=null)),no(F,f,p)}let br,Xo,Dl,Il,Wl,Bl,Hl,jl,zl,jt;function tc(f,p,$,g,w,y){f??=sd,$??=
Oi,g??="butt",w??=sd,y??="round",f!=br&&(h.strokeStyle=br=f),w!=Xo&&(h.fillStyle=Xo=w),p!=Dl&&(h.lineWidth=Dl=p),y!=Wl&&(h.lineJoin=Wl=y),g!=Bl&&(h.lineCap=Bl=g),$!=Il&&h.setLineDash(Il=$)}function nc(f,p,$,g){
p!=Xo&&(h.fillStyle=Xo=p),f!=Hl&&(h.font=Hl=f),$!=jl&&(h.textAlign=jl=$),g!=zl&&(h.textBaseline=zl=g)}function Ul(f,p,$,g,w=0){if(g.length>0&&f.auto(o,qs)&&(p==null||p.min==null)){let y=Ne(_t,0),S=Ne(
wt,g.length-1),P=$.min==null?vb(g,y,S,w,f.distr==3):[$.min,$.max];f.min=yn(f.min,$.min=P[0]),f.max=Wt(f.max,$.max=P[1])}}let oc={min:null,max:null};function uh(){for(let g in T){let w=T[g];Y[g]==null&&
(w.min==null||Y[F]!=null&&w.auto(o,qs))&&(Y[g]=oc)}for(let g in T){let w=T[g];Y[g]==null&&w.from!=null&&Y[w.from]!=null&&(Y[g]=oc)}Y[F]!=null&&es(!0);let f={};for(let g in Y){let w=Y[g];if(w!=null){let y=f[g]=
xs(T[g],Eb);if(w.min!=null)mt(y,w);else if(g!=F||s==2)if(Mt==0&&y.from==null){let S=y.range(o,null,null,g);y.min=S[0],y.max=S[1]}else y.min=Ie,y.max=-Ie}}if(Mt>0){v.forEach((g,w)=>{if(s==1){let y=g.scale,
S=Y[y];if(S==null)return;let P=f[y];if(w==0){let A=P.range(o,P.min,P.max,y);P.min=A[0],P.max=A[1],_t=wn(P.min,t[0]),wt=wn(P.max,t[0]),wt-_t>1&&(t[0][_t]<P.min&&_t++,t[0][wt]>P.max&&wt--),g.min=hn[_t],
g.max=hn[wt]}else g.show&&g.auto&&Ul(P,S,g,t[w],g.sorted);g.idxs[0]=_t,g.idxs[1]=wt}else if(w>0&&g.show&&g.auto){let[y,S]=g.facets,P=y.scale,A=S.scale,[D,I]=t[w],j=f[P],oe=f[A];j!=null&&Ul(j,Y[P],y,D,
y.sorted),oe!=null&&Ul(oe,Y[A],S,I,S.sorted),g.min=S.min,g.max=S.max}});for(let g in f){let w=f[g],y=Y[g];if(w.from==null&&(y==null||y.min==null)){let S=w.range(o,w.min==Ie?null:w.min,w.max==-Ie?null:
w.max,g);w.min=S[0],w.max=S[1]}}}for(let g in f){let w=f[g];if(w.from!=null){let y=f[w.from];if(y.min==null)w.min=w.max=null;else{let S=w.range(o,y.min,y.max,g);w.min=S[0],w.max=S[1]}}}let p={},$=!1;for(let g in f){
let w=f[g],y=T[g];if(y.min!=w.min||y.max!=w.max){y.min=w.min,y.max=w.max;let S=y.distr;y._min=S==3?Gn(y.min):S==4?ai(y.min,y.asinh):S==100?y.fwd(y.min):y.min,y._max=S==3?Gn(y.max):S==4?ai(y.max,y.asinh):
S==100?y.fwd(y.max):y.max,p[g]=$=!0}}if($){v.forEach((g,w)=>{s==2?w>0&&p.y&&(g._paths=null):p[g.scale]&&(g._paths=null)});for(let g in p)Go=!0,kt("setScale",g);Lt&&V.left>=0&&(yo=rn=!0)}for(let g in Y)
Y[g]=null}function fh(f){let p=hi(_t-1,0,Mt-1),$=hi(wt+1,0,Mt-1);for(;f[p]==null&&p>0;)p--;for(;f[$]==null&&$<Mt-1;)$++;return[p,$]}function dh(){if(Mt>0){let f=v.some(p=>p._focus)&&jt!=xn.alpha;f&&(h.
globalAlpha=jt=xn.alpha),v.forEach((p,$)=>{if($>0&&p.show&&(sc($,!1),sc($,!0),p._paths==null)){let g=jt;jt!=p.alpha&&(h.globalAlpha=jt=p.alpha);let w=s==2?[0,t[$][0].length-1]:fh(t[$]);p._paths=p.paths(
o,$,w[0],w[1]),jt!=g&&(h.globalAlpha=jt=g)}}),v.forEach((p,$)=>{if($>0&&p.show){let g=jt;jt!=p.alpha&&(h.globalAlpha=jt=p.alpha),p._paths!=null&&rc($,!1);{let w=p._paths!=null?p._paths.gaps:null,y=p.points.
show(o,$,_t,wt,w),S=p.points.filter(o,$,y,w);(y||S)&&(p.points._paths=p.points.paths(o,$,_t,wt,S),rc($,!0))}jt!=g&&(h.globalAlpha=jt=g),kt("drawSeries",$)}}),f&&(h.globalAlpha=jt=1)}}function sc(f,p){
let $=p?v[f].points:v[f];$._stroke=$.stroke(o,f),$._fill=$.fill(o,f)}function rc(f,p){let $=p?v[f].points:v[f],{stroke:g,fill:w,clip:y,flags:S,_stroke:P=$._stroke,_fill:A=$._fill,_width:D=$.width}=$._paths;
D=We(D*Re,3);let I=null,j=D%2/2;p&&A==null&&(A=D>0?"#fff":P);let oe=$.pxAlign==1&&j>0;if(oe&&h.translate(j,j),!p){let Ae=Jt-D/2,Ce=sn-D/2,_e=Ht+D,X=mn+D;I=new Path2D,I.rect(Ae,Ce,_e,X)}p?Vl(P,D,$.dash,
$.cap,A,g,w,S,y):ph(f,P,D,$.dash,$.cap,A,g,w,S,I,y),oe&&h.translate(-j,-j)}function ph(f,p,$,g,w,y,S,P,A,D,I){let j=!1;A!=0&&z.forEach((oe,Ae)=>{if(oe.series[0]==f){let Ce=v[oe.series[1]],_e=t[oe.series[1]],
X=(Ce._paths||dr).band;ho(X)&&(X=oe.dir==1?X[0]:X[1]);let J,Je=null;Ce.show&&X&&xb(_e,_t,wt)?(Je=oe.fill(o,Ae)||y,J=Ce._paths.clip):X=null,Vl(p,$,g,w,Je,S,P,A,D,I,J,X),j=!0}}),j||Vl(p,$,g,w,y,S,P,A,D,
I)}let lc=Ss|bi;function Vl(f,p,$,g,w,y,S,P,A,D,I,j){tc(f,p,$,g,w),(A||D||j)&&(h.save(),A&&h.clip(A),D&&h.clip(D)),j?(P&lc)==lc?(h.clip(j),I&&h.clip(I),wr(w,S),_r(f,y,p)):P&bi?(wr(w,S),h.clip(j),_r(f,
y,p)):P&Ss&&(h.save(),h.clip(j),I&&h.clip(I),wr(w,S),h.restore(),_r(f,y,p)):(wr(w,S),_r(f,y,p)),(A||D||j)&&h.restore()}function _r(f,p,$){$>0&&(p instanceof Map?p.forEach((g,w)=>{h.strokeStyle=br=w,h.
stroke(g)}):p!=null&&f&&h.stroke(p))}function wr(f,p){p instanceof Map?p.forEach(($,g)=>{h.fillStyle=Xo=g,h.fill($)}):p!=null&&f&&h.fill(p)}function mh(f,p,$,g){let w=N[f],y;if(g<=0)y=[0,0];else{let S=w.
_space=w.space(o,f,p,$,g),P=w._incrs=w.incrs(o,f,p,$,g,S);y=U0(p,$,P,g,S)}return w._found=y}function Jl(f,p,$,g,w,y,S,P,A,D){let I=S%2/2;x==1&&h.translate(I,I),tc(P,S,A,D,P),h.beginPath();let j,oe,Ae,
Ce,_e=w+(g==0||g==3?-y:y);$==0?(oe=w,Ce=_e):(j=w,Ae=_e);for(let X=0;X<f.length;X++)p[X]!=null&&($==0?j=Ae=f[X]:oe=Ce=f[X],h.moveTo(j,oe),h.lineTo(Ae,Ce));h.stroke(),x==1&&h.translate(-I,-I)}function hh(f){
let p=!0;return N.forEach(($,g)=>{if(!$.show)return;let w=T[$.scale];if(w.min==null){$._show&&(p=!1,$._show=!1,es(!1));return}else $._show||(p=!1,$._show=!0,es(!1));let y=$.side,S=y%2,{min:P,max:A}=w,
[D,I]=mh(g,P,A,S==0?fe:B);if(I==0)return;let j=w.distr==2,oe=$._splits=$.splits(o,g,P,A,D,I,j),Ae=w.distr==2?oe.map(J=>hn[J]):oe,Ce=w.distr==2?hn[oe[1]]-hn[oe[0]]:D,_e=$._values=$.values(o,$.filter(o,
Ae,g,I,Ce),g,I,Ce);$._rotate=y==2?$.rotate(o,_e,g,I):0;let X=$._size;$._size=dn($.size(o,_e,g,f)),X!=null&&$._size!=X&&(p=!1)}),p}function $h(f){let p=!0;return Xi.forEach(($,g)=>{let w=$(o,g,ko,f);w!=
eo[g]&&(p=!1),eo[g]=w}),p}function gh(){for(let f=0;f<N.length;f++){let p=N[f];if(!p.show||!p._show)continue;let $=p.side,g=$%2,w,y,S=p.stroke(o,f),P=$==0||$==3?-1:1,[A,D]=p._found;if(p.label!=null){let Dt=p.
labelGap*P,Kt=gt((p._lpos+Dt)*Re);nc(p.labelFont[0],S,"center",$==2?"top":od),h.save(),g==1?(w=y=0,h.translate(Kt,gt(sn+mn/2)),h.rotate(($==3?-pl:pl)/2)):(w=gt(Jt+Ht/2),y=Kt);let To=Vd(p.label)?p.label(
o,f,A,D):p.label;h.fillText(To,w,y),h.restore()}if(D==0)continue;let I=T[p.scale],j=g==0?Ht:mn,oe=g==0?Jt:sn,Ae=p._splits,Ce=I.distr==2?Ae.map(Dt=>hn[Dt]):Ae,_e=I.distr==2?hn[Ae[1]]-hn[Ae[0]]:A,X=p.ticks,
J=p.border,Je=X.show?X.size:0,ct=gt(Je*Re),xt=gt((p.alignTo==2?p._size-Je-p.gap:p.gap)*Re),De=p._rotate*-pl/180,ut=k(p._pos*Re),Gt=(ct+xt)*P,qt=ut+Gt;y=g==0?qt:0,w=g==1?qt:0;let an=p.font[0],$n=p.align==
1?_s:p.align==2?si:De>0?_s:De<0?si:g==0?"center":$==3?si:_s,On=De||g==1?"middle":$==2?"top":od;nc(an,S,$n,On);let Qt=p.font[1]*p.lineGap,cn=Ae.map(Dt=>k(i(Dt,I,j,oe))),gn=p._values;for(let Dt=0;Dt<gn.
length;Dt++){let Kt=gn[Dt];if(Kt!=null){g==0?w=cn[Dt]:y=cn[Dt],Kt=""+Kt;let To=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let It=0;It<To.length;It++){let Sc=To[It];De?(h.save(),h.translate(w,y+It*Qt),h.rotate(De),h.fillText(Sc,0,0),h.restore()):h.fillText(Sc,w,y+It*Qt)}}}X.show&&Jl(cn,X.filter(
o,Ce,f,D,_e),g,$,ut,ct,We(X.width*Re,3),X.stroke(o,f),X.dash,X.cap);let Mn=p.grid;Mn.show&&Jl(cn,Mn.filter(o,Ce,f,D,_e),g,g==0?2:1,g==0?sn:Jt,g==0?mn:Ht,We(Mn.width*Re,3),Mn.stroke(o,f),Mn.dash,Mn.cap),
J.show&&Jl([ut],[1],g==0?1:0,g==0?1:2,g==1?sn:Jt,g==1?mn:Ht,We(J.width*Re,3),J.stroke(o,f),J.dash,J.cap)}kt("drawAxes")}function es(f){v.forEach((p,$)=>{$>0&&(p._paths=null,f&&(s==1?(p.min=null,p.max=
null):p.facets.forEach(g=>{g.min=null,g.max=null})))})}let yr=!1,Gl=!1,Ds=[];function bh(){Gl=!1;for(let f=0;f<Ds.length;f++)kt(...Ds[f]);Ds.length=0}function ts(){yr||(Db(ac),yr=!0)}function _h(f,p=!1){
yr=!0,Gl=p,f(o),ac(),p&&Ds.length>0&&queueMicrotask(bh)}o.batch=_h;function ac(){if(Ll&&(uh(),Ll=!1),Go&&(oh(),Go=!1),hr){if(Ke(b,_s,Be),Ke(b,"top",$t),Ke(b,ir,fe),Ke(b,cr,B),Ke(_,_s,Be),Ke(_,"top",$t),
Ke(_,ir,fe),Ke(_,cr,B),Ke(d,ir,qn),Ke(d,cr,bo),m.width=gt(qn*Re),m.height=gt(bo*Re),N.forEach(({_el:f,_show:p,_size:$,_pos:g,side:w})=>{if(f!=null)if(p){let y=w===3||w===0?$:0,S=w%2==1;Ke(f,S?"left":"\
top",g-y),Ke(f,S?"width":"height",$),Ke(f,S?"top":"left",S?$t:Be),Ke(f,S?"height":"width",S?B:fe),pi(f,Wo)}else en(f,Wo)}),br=Xo=Dl=Wl=Bl=Hl=jl=zl=Il=null,jt=1,Bs(!0),Be!=Jo||$t!=_o||fe!=kn||B!=wo){es(
!1);let f=fe/kn,p=B/wo;if(Lt&&!yo&&V.left>=0){V.left*=f,V.top*=p,ns&&Rn(ns,gt(V.left),0,fe,B),os&&Rn(os,0,gt(V.top),fe,B);for(let $=0;$<ln.length;$++){let g=ln[$];g!=null&&(Yo[$]*=f,Zo[$]*=p,Rn(g,dn(Yo[$]),
dn(Zo[$]),fe,B))}}if(Ve.show&&!$r&&Ve.left>=0&&Ve.width>0){Ve.left*=f,Ve.width*=f,Ve.top*=p,Ve.height*=p;for(let $ in ea)Ke(ls,$,Ve[$])}Jo=Be,_o=$t,kn=fe,wo=B}kt("setSize"),hr=!1}qn>0&&bo>0&&(h.clearRect(
0,0,m.width,m.height),kt("drawClear"),Z.forEach(f=>f()),kt("draw")),Ve.show&&$r&&(vr(Ve),$r=!1),Lt&&yo&&(So(null,!0,!1),yo=!1),$e.show&&$e.live&&rn&&(Zl(),rn=!1),c||(c=!0,o.status=1,kt("ready")),qs=!1,
yr=!1}o.redraw=(f,p)=>{Go=p||!1,f!==!1?no(F,R.min,R.max):ts()};function Ql(f,p){let $=T[f];if($.from==null){if(Mt==0){let g=$.range(o,p.min,p.max,f);p.min=g[0],p.max=g[1]}if(p.min>p.max){let g=p.min;p.
min=p.max,p.max=g}if(Mt>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;f==F&&$.distr==2&&Mt>0&&(p.min=wn(p.min,t[0]),p.max=wn(p.max,t[0]),p.min==p.max&&p.max++),Y[f]=p,Ll=!0,ts()}}o.setScale=Ql;
let Kl,Yl,ns,os,ic,cc,ss,rs,uc,fc,Ue,Xe,to=!1,Ct=V.drag,yt=Ct.x,vt=Ct.y;Lt&&(V.x&&(Kl=fn(ib,_)),V.y&&(Yl=fn(cb,_)),R.ori==0?(ns=Kl,os=Yl):(ns=Yl,os=Kl),Ue=V.left,Xe=V.top);let Ve=o.select=mt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),ls=Ve.show?fn(ab,Ve.over?_:b):null;function vr(f,p){if(Ve.show){for(let $ in f)Ve[$]=f[$],$ in ea&&Ke(ls,$,f[$]);p!==!1&&kt("setSelect")}}o.setSelect=vr;
function wh(f){if(v[f].show)ht&&pi(st[f],Wo);else if(ht&&en(st[f],Wo),Lt){let $=Ko?ln[0]:ln[f];$!=null&&Rn($,-10,-10,fe,B)}}function no(f,p,$){Ql(f,{min:p,max:$})}function Sn(f,p,$,g){p.focus!=null&&Sh(
f),p.show!=null&&v.forEach((w,y)=>{y>0&&(f==y||f==null)&&(w.show=p.show,wh(y),s==2?(no(w.facets[0].scale,null,null),no(w.facets[1].scale,null,null)):no(w.scale,null,null),ts())}),$!==!1&&kt("setSeries",
f,p),g&&Hs("setSeries",o,f,p)}o.setSeries=Sn;function yh(f,p){mt(z[f],p)}function vh(f,p){f.fill=ke(f.fill||null),f.dir=Ne(f.dir,-1),p=p??z.length,z.splice(p,0,f)}function kh(f){f==null?z.length=0:z.splice(
f,1)}o.addBand=vh,o.setBand=yh,o.delBand=kh;function xh(f,p){v[f].alpha=p,Lt&&ln[f]!=null&&(ln[f].style.opacity=p),ht&&st[f]&&(st[f].style.opacity=p)}let Dn,oo,xo,as={focus:!0};function Sh(f){if(f!=xo){
let p=f==null,$=xn.alpha!=1;v.forEach((g,w)=>{if(s==1||w>0){let y=p||w==0||w==f;g._focus=p?null:y,$&&xh(w,y?1:xn.alpha)}}),xo=f,$&&ts()}}ht&&Qo&&Ft(ad,Le,f=>{V._lock||(vo(f),xo!=null&&Sn(null,as,!0,pt.
setSeries))});function Tn(f,p,$){let g=T[p];$&&(f=f/Re-(g.ori==1?$t:Be));let w=fe;g.ori==1&&(w=B,f=w-f),g.dir==-1&&(f=w-f);let y=g._min,S=g._max,P=f/w,A=y+(S-y)*P,D=g.distr;return D==3?vs(10,A):D==4?Tb(
A,g.asinh):D==100?g.bwd(A):A}function Th(f,p){let $=Tn(f,F,p);return wn($,t[0],_t,wt)}o.valToIdx=f=>wn(f,t[0]),o.posToIdx=Th,o.posToVal=Tn,o.valToPos=(f,p,$)=>T[p].ori==0?r(f,T[p],$?Ht:fe,$?Jt:0):a(f,
T[p],$?mn:B,$?sn:0),o.setCursor=(f,p,$)=>{Ue=f.left,Xe=f.top,So(null,p,$)};function dc(f,p){Ke(ls,_s,Ve.left=f),Ke(ls,ir,Ve.width=p)}function pc(f,p){Ke(ls,"top",Ve.top=f),Ke(ls,cr,Ve.height=p)}let Is=R.
ori==0?dc:pc,Ws=R.ori==1?dc:pc;function Oh(){if(ht&&$e.live)for(let f=s==2?1:0;f<v.length;f++){if(f==0&&on)continue;let p=$e.values[f],$=0;for(let g in p)vn[f][$++].firstChild.nodeValue=p[g]}}function Zl(f,p){
if(f!=null&&(f.idxs?f.idxs.forEach(($,g)=>{qe[g]=$}):Pb(f.idx)||qe.fill(f.idx),$e.idx=qe[0]),ht&&$e.live){for(let $=0;$<v.length;$++)($>0||s==1&&!on)&&Mh($,qe[$]);Oh()}rn=!1,p!==!1&&kt("setLegend")}o.
setLegend=Zl;function Mh(f,p){let $=v[f],g=f==0&&me==2?hn:t[f],w;on?w=$.values(o,f,p)??Xn:(w=$.value(o,p==null?null:g[p],f,p),w=w==null?Xn:{_:w}),$e.values[f]=w}function So(f,p,$){uc=Ue,fc=Xe,[Ue,Xe]=
V.move(o,Ue,Xe),V.left=Ue,V.top=Xe,Lt&&(ns&&Rn(ns,gt(Ue),0,fe,B),os&&Rn(os,0,gt(Xe),fe,B));let g,w=_t>wt;Dn=Ie,oo=null;let y=R.ori==0?fe:B,S=R.ori==1?fe:B;if(Ue<0||Mt==0||w){g=V.idx=null;for(let P=0;P<
v.length;P++){let A=ln[P];A!=null&&Rn(A,-10,-10,fe,B)}Qo&&Sn(null,as,!0,f==null&&pt.setSeries),$e.live&&(qe.fill(g),rn=!0)}else{let P,A,D;s==1&&(P=R.ori==0?Ue:Xe,A=Tn(P,F),g=V.idx=wn(A,t[0],_t,wt),D=U(
t[0][g],R,y,0));let I=-10,j=-10,oe=0,Ae=0,Ce=!0,_e="",X="";for(let J=s==2?1:0;J<v.length;J++){let Je=v[J],ct=qe[J],xt=ct==null?null:s==1?t[J][ct]:t[J][1][ct],De=V.dataIdx(o,J,g,A),ut=De==null?null:s==
1?t[J][De]:t[J][1][De];if(rn=rn||ut!=xt||De!=ct,qe[J]=De,J>0&&Je.show){let Gt=De==null?-10:De==g?D:U(s==1?t[0][De]:t[J][0][De],R,y,0),qt=ut==null?-10:ne(ut,s==1?T[Je.scale]:T[Je.facets[1].scale],S,0);
if(Qo&&ut!=null){let an=R.ori==1?Ue:Xe,$n=bt(xn.dist(o,J,De,qt,an));if($n<Dn){let On=xn.bias;if(On!=0){let Qt=Tn(an,Je.scale),cn=ut>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?On==1?ut>=Qt:ut<=Qt:On==1?ut<=Qt:
ut>=Qt)&&(Dn=$n,oo=J)}else Dn=$n,oo=J}}if(rn||Ko){let an,$n;R.ori==0?(an=Gt,$n=qt):(an=qt,$n=Gt);let On,Qt,cn,gn,Mn,Dt,Kt=!0,To=Pt.bbox;if(To!=null){Kt=!1;let It=To(o,J);cn=It.left,gn=It.top,On=It.width,
Qt=It.height}else cn=an,gn=$n,On=Qt=Pt.size(o,J);if(Dt=Pt.fill(o,J),Mn=Pt.stroke(o,J),Ko)J==oo&&Dn<=xn.prox&&(I=cn,j=gn,oe=On,Ae=Qt,Ce=Kt,_e=Dt,X=Mn);else{let It=ln[J];It!=null&&(Yo[J]=cn,Zo[J]=gn,md(
It,On,Qt,Kt),dd(It,Dt,Mn),Rn(It,dn(cn),dn(gn),fe,B))}}}}if(Ko){let J=xn.prox,Je=xo==null?Dn<=J:Dn>J||oo!=xo;if(rn||Je){let ct=ln[0];ct!=null&&(Yo[0]=I,Zo[0]=j,md(ct,oe,Ae,Ce),dd(ct,_e,X),Rn(ct,dn(I),dn(
j),fe,B))}}}if(Ve.show&&to)if(f!=null){let[P,A]=pt.scales,[D,I]=pt.match,[j,oe]=f.cursor.sync.scales,Ae=f.cursor.drag;if(yt=Ae._x,vt=Ae._y,yt||vt){let{left:Ce,top:_e,width:X,height:J}=f.select,Je=f.scales[j].
ori,ct=f.posToVal,xt,De,ut,Gt,qt,an=P!=null&&D(P,j),$n=A!=null&&I(A,oe);an&&yt?(Je==0?(xt=Ce,De=X):(xt=_e,De=J),ut=T[P],Gt=U(ct(xt,j),ut,y,0),qt=U(ct(xt+De,j),ut,y,0),Is(yn(Gt,qt),bt(qt-Gt))):Is(0,y),
$n&&vt?(Je==1?(xt=Ce,De=X):(xt=_e,De=J),ut=T[A],Gt=ne(ct(xt,oe),ut,S,0),qt=ne(ct(xt+De,oe),ut,S,0),Ws(yn(Gt,qt),bt(qt-Gt))):Ws(0,S)}else ta()}else{let P=bt(uc-ic),A=bt(fc-cc);if(R.ori==1){let oe=P;P=A,
A=oe}yt=Ct.x&&P>=Ct.dist,vt=Ct.y&&A>=Ct.dist;let D=Ct.uni;D!=null?yt&&vt&&(yt=P>=D,vt=A>=D,!yt&&!vt&&(A>P?vt=!0:yt=!0)):Ct.x&&Ct.y&&(yt||vt)&&(yt=vt=!0);let I,j;yt&&(R.ori==0?(I=ss,j=Ue):(I=rs,j=Xe),Is(
yn(I,j),bt(j-I)),vt||Ws(0,S)),vt&&(R.ori==1?(I=ss,j=Ue):(I=rs,j=Xe),Ws(yn(I,j),bt(j-I)),yt||Is(0,y)),!yt&&!vt&&(Is(0,0),Ws(0,0))}if(Ct._x=yt,Ct._y=vt,f==null){if($){if(xc!=null){let[P,A]=pt.scales;pt.
values[0]=P!=null?Tn(R.ori==0?Ue:Xe,P):null,pt.values[1]=A!=null?Tn(R.ori==1?Ue:Xe,A):null}Hs(ri,o,Ue,Xe,fe,B,g)}if(Qo){let P=$&&pt.setSeries,A=xn.prox;xo==null?Dn<=A&&Sn(oo,as,!0,P):Dn>A?Sn(null,as,!0,
P):oo!=xo&&Sn(oo,as,!0,P)}}rn&&($e.idx=g,Zl()),p!==!1&&kt("setCursor")}let so=null;Object.defineProperty(o,"rect",{get(){return so==null&&Bs(!1),so}});function Bs(f=!1){f?so=null:(so=_.getBoundingClientRect(),
kt("syncRect",so))}function mc(f,p,$,g,w,y,S){V._lock||to&&f!=null&&f.movementX==0&&f.movementY==0||(Xl(f,p,$,g,w,y,S,!1,f!=null),f!=null?So(null,!0,!0):So(p,!0,!1))}function Xl(f,p,$,g,w,y,S,P,A){if(so==
null&&Bs(!1),vo(f),f!=null)$=f.clientX-so.left,g=f.clientY-so.top;else{if($<0||g<0){Ue=-10,Xe=-10;return}let[D,I]=pt.scales,j=p.cursor.sync,[oe,Ae]=j.values,[Ce,_e]=j.scales,[X,J]=pt.match,Je=p.axes[0].
side%2==1,ct=R.ori==0?fe:B,xt=R.ori==1?fe:B,De=Je?y:w,ut=Je?w:y,Gt=Je?g:$,qt=Je?$:g;if(Ce!=null?$=X(D,Ce)?i(oe,T[D],ct,0):-10:$=ct*(Gt/De),_e!=null?g=J(I,_e)?i(Ae,T[I],xt,0):-10:g=xt*(qt/ut),R.ori==1){
let an=$;$=g,g=an}}A&&(p==null||p.cursor.event.type==ri)&&(($<=1||$>=fe-1)&&($=Do($,fe)),(g<=1||g>=B-1)&&(g=Do(g,B))),P?(ic=$,cc=g,[ss,rs]=V.move(o,$,g)):(Ue=$,Xe=g)}let ea={width:0,height:0,left:0,top:0};
function ta(){vr(ea,!1)}let hc,$c,gc,bc;function _c(f,p,$,g,w,y,S){to=!0,yt=vt=Ct._x=Ct._y=!1,Xl(f,p,$,g,w,y,S,!0,!1),f!=null&&(Ft(li,fi,wc,!1),Hs(rd,o,ss,rs,fe,B,null));let{left:P,top:A,width:D,height:I}=Ve;
hc=P,$c=A,gc=D,bc=I}function wc(f,p,$,g,w,y,S){to=Ct._x=Ct._y=!1,Xl(f,p,$,g,w,y,S,!1,!0);let{left:P,top:A,width:D,height:I}=Ve,j=D>0||I>0,oe=hc!=P||$c!=A||gc!=D||bc!=I;if(j&&oe&&vr(Ve),Ct.setScale&&j&&
oe){let Ae=P,Ce=D,_e=A,X=I;if(R.ori==1&&(Ae=A,Ce=I,_e=P,X=D),yt&&no(F,Tn(Ae,F),Tn(Ae+Ce,F)),vt)for(let J in T){let Je=T[J];J!=F&&Je.from==null&&Je.min!=Ie&&no(J,Tn(_e+X,J),Tn(_e,J))}ta()}else V.lock&&
(V._lock=!V._lock,So(p,!0,f!=null));f!=null&&(Vo(li,fi),Hs(li,o,Ue,Xe,fe,B,null))}function Ch(f,p,$,g,w,y,S){if(V._lock)return;vo(f);let P=to;if(to){let A=!0,D=!0,I=10,j,oe;R.ori==0?(j=yt,oe=vt):(j=vt,
oe=yt),j&&oe&&(A=Ue<=I||Ue>=fe-I,D=Xe<=I||Xe>=B-I),j&&A&&(Ue=Ue<ss?0:fe),oe&&D&&(Xe=Xe<rs?0:B),So(null,!0,!0),to=!1}Ue=-10,Xe=-10,qe.fill(null),So(null,!0,!0),P&&(to=P)}function yc(f,p,$,g,w,y,S){V._lock||
(vo(f),ql(),ta(),f!=null&&Hs(id,o,Ue,Xe,fe,B,null))}function vc(){N.forEach(V0),Fl(o.width,o.height,!0)}Bo(ml,ys,vc);let is={};is.mousedown=_c,is.mousemove=mc,is.mouseup=wc,is.dblclick=yc,is.setSeries=
(f,p,$,g)=>{let w=pt.match[2];$=w(o,p,$),$!=-1&&Sn($,g,!0,!1)},Lt&&(Ft(rd,_,_c),Ft(ri,_,mc),Ft(ld,_,f=>{vo(f),Bs(!1)}),Ft(ad,_,Ch),Ft(id,_,yc),_i.add(o),o.syncRect=Bs);let kr=o.hooks=e.hooks||{};function kt(f,p,$){
Gl?Ds.push([f,p,$]):f in kr&&kr[f].forEach(g=>{g.call(null,o,p,$)})}(e.plugins||[]).forEach(f=>{for(let p in f.hooks)kr[p]=(kr[p]||[]).concat(f.hooks[p])});let kc=(f,p,$)=>$,pt=mt({key:null,setSeries:!1,
filters:{pub:_d,sub:_d},scales:[F,v[1]?v[1].scale:null],match:[wd,wd,kc],values:[null,null]},V.sync);pt.match.length==2&&pt.match.push(kc),V.sync=pt;let xc=pt.key,na=$p(xc);function Hs(f,p,$,g,w,y,S){
pt.filters.pub(f,p,$,g,w,y,S)&&na.pub(f,p,$,g,w,y,S)}na.sub(o);function Ph(f,p,$,g,w,y,S){pt.filters.sub(f,p,$,g,w,y,S)&&is[f](null,p,$,g,w,y,S)}o.pub=Ph;function Eh(){na.unsub(o),_i.delete(o),go.clear(),
mi(ml,ys,vc),u.remove(),Le?.remove(),kt("destroy")}o.destroy=Eh;function oa(){kt("init",e,t),ec(t||e.data,!1),Y[F]?Ql(F,Y[F]):ql(),$r=Ve.show&&(Ve.width>0||Ve.height>0),yo=rn=!0,Fl(e.width,e.height)}return v.
forEach(Zi),N.forEach(ch),n?n instanceof HTMLElement?(n.appendChild(u),oa()):n(o,oa):oa(),o}Ot.assign=mt;Ot.fmtNum=Ti;Ot.rangeNum=hl;Ot.rangeLog=bl;Ot.rangeAsinh=xi;Ot.orient=jo;Ot.pxRatio=Re;Ot.join=
qb;Ot.fmtDate=Mi,Ot.tzDate=Gb;Ot.sync=$p;{Ot.addGap=P0,Ot.clipGaps=yl;let e=Ot.paths={points:vp};e.linear=xp,e.stepped=A0,e.bars=R0,e.spline=F0}var Mp=150,Cs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ps=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Ln(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=de(null),i=de(void 0),c=de(e),[u,m]=H(null);c.current=e,Oe(()=>{let d=a.current,b=new Ot({...J0(()=>c.current,m),width:d.clientWidth,height:Mp},[[]],d);i.current=b;let _=new ResizeObserver(()=>b.setSize(
{width:d.clientWidth,height:Mp})),x=()=>b.redraw(!1,!0);return _.observe(d),addEventListener("theme",x),document.fonts.ready.then(x),()=>{_.disconnect(),removeEventListener("theme",x),b.destroy()}},[]),
Oe(()=>{let d=o.map(({values:b})=>r?b.map(_=>_===null?_:Math.max(_,Cs[0])):b);i.current?.setData([n,...d])},[n]);let h=({values:d})=>(u===null?d.findLast(b=>b!==null):d[u])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${u!==null&&n[u]?Se(n[u]):Dr()}</div>
		</header>
		<div class="legend">
			${o.map(d=>l`
				<span class="key ${d.colour}">${d.label} <b>${s(h(d))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function J0(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>Ps("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,u)=>{let m=Math.min(Cs.findLastIndex(d=>d<=(c??.01)),Cs.length-2),h=Cs.find((d,b)=>b>m&&d>=(u??1))??u;return[Cs[Math.max(m,0)],h]}}:{
range:(i,c,u)=>[0,Math.max((u??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,u,m,h)=>c.map(d=>h>=86400||Vs(d)==="00:00"?lu(d):Vs(d))},{...r,size:60,space:28,grid:{stroke:()=>Ps(
"line"),width:1},values:(i,c)=>c.map(u=>u===null?"":s(u)),...o&&{splits:(i,c,u,m)=>Cs.filter(h=>h>=u&&h<=m),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>Ps(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${Ps(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ps(i.colour),filter:G0}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>Q0(i,e().marks)]}}}function G0(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function Q0(e,t){let{ctx:n,bbox:o}=e,s=Ot.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ps("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let u=Math.max(c,o.left+14*s);u-r>40*s&&n.fillText(i,r=u,o.top)}n.restore()}var Cp=[["hour","Hour"],["day","Day"],["week","Week"]];function Kn(e){return Cp.some(([t])=>t===e.range)?e.range:"hour"}function Yn({range:e}){return l`<${En} label="Time range" options=${Cp} param="range" value=${e} />`}
function Es(e,t){return W(le("history",{range:e,...t}),e==="hour"?Te*2:ze)}function Sl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var K0=30;function Li(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-K0),0)}function Fi({from:e,step:t},n){let o=lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Li(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((u,m)=>u===null?u:u*60/(m===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,u)=>e+(r+u)*t),cut:a,perMinute:i}}function Pp(e){let{times:t,cut:n,
perMinute:o}=Fi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Ns({history:e,backlog:t=!0}){let{data:n}=e,o=je(()=>n&&Pp(n),[n]);if(!n||!o)return l`<div class="plots absent"><${ee} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${te} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:nt,tick:Bn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Ln} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Ln} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function As({history:{data:e}}){let t=je(()=>e&&Pp(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:se,tick:se,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${Ln} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Ln} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var qi=["concurrency","rate","group_concurrency","group_rate"],Ep=e=>e.endsWith("rate");function Np(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Ap({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=qi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[er(i),l`<div class="limit">
		<b>${Np(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Np(n,i)}</span>`}
		${e.waits_for===i&&l`<${ce} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ue} at=${o} /></span>
			<${ot} verb="End override" act=${async()=>(await ye("DELETE",ae("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Rp({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=qi.filter(c=>r[c]!=="").map(c=>[c,Ep(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await ye("\
POST",ae("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${Pe(i)}.`},s=qi.map(r=>l`<${Jn} label=${er(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Ep(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${fo} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${lr} />
	<//>`}function Lp({queue:e}){return l`<${fo} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await ye("POST",ae("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Pe(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${lr} />
	<//>`}function Fp({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ue} at=${o} /></span>`}var Y0=10;function Tl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function qp({params:e,overview:t}){let n=[["load","Fullest"],["wa\
it","Oldest wait"],["name","A to Z"]],o=n.some(([u])=>u===e.order)?e.order:"load",s=Nt(e),r=W(le("queues",{match:e.match,order:o,limit:it,offset:s||""}),ge),a=W("history/queues?range=hour",ze),{data:i}=r,
c=e.match?l`<${te} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${Di} />`;return l`<${be} title="Queues">
			<${Tt} label="Find a queue" value=${e.match} />
			<${En} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${L}>
			${!i&&l`<${ee} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${Ii} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${At} from=${s} total=${i.total} />
			`}
		<//>`}function Di(){return l`<${te} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function Ol({queue:e,unserved:t}){if(e.paused)return l`<${ce} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ce} tone="bad">No worker<//>`;if(e.held_until)return l`<${ce} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${uo(n)}">
		${Xr(n)}
	</span>`}var Dp=e=>e.paused||!!e.held_until;function Ii({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(h=>[h.queue,h])),a=ni(),i=h=>{let d=a(h);return!d||!h.waiting_since||lt()-
E(h.waiting_since)<Y0?null:l`<p class="remark muted">Backlog ${oi(d)}</p>`},c=(h,d,b)=>({title:h,style:`number w6 ${b}`,cell:_=>l`<${zn} n=${Tl(_)[d]} href=${C("jobs",{queue:_.queue,state:d})}
			label="${h.toLowerCase()} in ${_.queue}" tone=${d==="failed"?"bad":void 0} />`}),u=h=>{let d=r.get(h.queue);return d&&n?.seconds?nt(d.done*60/n.seconds):ie},m=[{title:"Queue",cell:h=>l`<div class="with-badge">
				<a class="row" href=${C("queue",{name:h.queue})}>${h.queue}</a>
				<${Ol} queue=${h} unserved=${t} />
			</div>${i(h)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(St.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:h=>h.waiting_since?at(h.waiting_since):l`<span class="faint">${ie}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:u},!o&&{title:"Run p95",style:"number w7 large",cell:h=>se(
r.get(h.queue)?.run_p95??null)},!o&&tt()&&{title:"Actions",style:"buttons w7 medium",cell:h=>l`<${Gs} kind="queues" name=${h.queue} paused=${Dp(h)} style="small" />`}];return l`<${ve} label="Queues" columns=${m} rows=${e}
		id=${h=>h.queue} />`}function Ip({params:e,overview:t}){let{name:n=""}=e,o=W(ae("queues",n),ge),s=Kn(e),r=Es(s,{queue:n}),a=po({queue:n}),{data:i}=o,c=i&&l`
		<${Ol} queue=${i} unserved=${t.unserved} /><${Fp} queue=${i} />
	`,u=l`<${be} title=${n} above=${["Queues",C("queues")]} badge=${c}>
		${i&&l`
			<${Gs} kind="queues" name=${n} paused=${Dp(i)} />
			<${Lp} queue=${n} /><${Rp} queue=${i} />
			<${Yn} range=${s} />
		`}
	<//>`;if(!i)return l`${u}<${ee} of=${o} />`;let m=d=>({value:M(Tl(i)[d]),href:C("jobs",{queue:n,state:d})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${u}
		<div class="figures">
			<${Ee} label="Ready" ...${m("ready")} note="wait for ${h}" />
			<${Ee} label="Oldest wait" value=${i.waiting_since?at(i.waiting_since):ie}
				note="of those" />
			<${Ee} label="Delayed" ...${m("delayed")} note="are not due yet" />
			<${Ee} label=${St.reserved} ...${m("reserved")} note="on workers" />
			<${Ee} label="Failed" ...${m("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ee} label="Completed" ...${m("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${Z0} queue=${i} />`}
		<div class="restraints"><${Ap} queue=${i} /><${td} queue=${i} /></div>
		<${Ns} history=${r} />
		<${As} history=${r} />
		<${mo} polled=${a} filter=${{queue:n}} />`}function Z0({queue:e}){let t=ni(e.queue)(e);return l`<${Q} tone=${t?.outlook==="grows"?"warn":"calm"}>
		The backlog ${t?oi(t):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Ml=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Wp(e,t){let n=le("jobs",e),[o,s]=H(Ml(n)),r=de(o),a=de(new AbortController),i=m=>s(r.current=m);async function c(m,h){
a.current.abort();let{signal:d}=a.current=new AbortController;for(let b=m;b.searching;){try{let _=Math.min(h-b.jobs.length,4*it),x=await Cn(le("jobs",{...e,limit:_,cursor:b.cursor??""}),d),k=new Set(b.
jobs.map(v=>v.id)),O=[...b.jobs,...x.jobs.filter(v=>!k.has(v.id))];b={of:n,jobs:O,scanned:b.scanned+x.scanned,total:x.total,reach:x.reach,leftOutNotices:b.leftOutNotices||!!x.dead_letters_left_out,cursor:x.
next_cursor,requests:b.requests+1,searching:x.next_cursor!==null&&O.length<h}}catch(_){b={...r.current,searching:!1,problem:rt(_)}}if(d.aborted)return;i(b)}}Oe(()=>{i(Ml(n));let m=xa(async(h,d)=>{let{
jobs:b,requests:_,searching:x,cursor:k,problem:O}=r.current,v=_<=1&&!x&&(k===null||b.length>=it||!!O),N=Math.max(b.length,Js().rows??0,it),T=us(t.current)||!!t.current?.querySelector(":checked");(d||v&&
!T)&&await c(Ml(n),N)},ge*1.5);return()=>{m(),a.current.abort()}},[n]);let u=o.of===n?o:Ml(n);return Sa(u.searching&&u.requests===0),{...u,more(){i({...u,searching:!0,problem:void 0}),Ir({rows:u.jobs.
length+it}),c(r.current,u.jobs.length+it)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function Bp({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${at(a)} i\
n ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not k\
ept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${q(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.
filter(Boolean).join(" ")}</p>`}var Cl=["failed","ready","delayed"],Wi=({id:e,state:t,attempts:n})=>`${e} ${t} ${n}`;function jp({of:e,jobs:t,searching:n}){let[o,s]=H(new Set),r=t.filter(c=>Cl.includes(c.state)),a=r.filter(c=>o.has(
Wi(c))),i=c=>s(new Set(c.map(Wi)));return Oe(()=>i([]),[e]),Oe(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Wi(c)),choose:i}}function zp({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>Cl.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var X0={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",skipped:"Another job has its unique key, or it has changed meanwhile."},e_={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",skipped:"It has changed meanwhile.",warning:"This cannot be undone. The unfinished children of a ready or delayed job are cancelled."};function Up({selection:{chosen:e,choose:t}}){
if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>jn(a=>l`
		<${s_} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(X0,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:q(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(e_,e)}>Delete…</button>
		</div>
	</div>`}var t_=[0,401,403,502,503,504];async function n_(e,{queue:t,id:n,state:o}){try{let s=await ye("POST",e.path,{queue:t,id:n,state:o});return s.count>0?{why:""}:{why:s.skipped?e.skipped:`It is n\
o longer among the ${o} jobs.`}}catch(s){let{message:r,status:a}=rt(s);return{why:he(r),givesUp:t_.includes(a)}}}var o_=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function s_({deed:e,
jobs:t,onEnd:n,close:o}){let[s,r]=H(e.warning?"asking":"acting"),[{done:a,misses:i},c]=H({done:0,misses:[]}),u=de({halted:!1,closed:!1}).current,m=de(null);async function h(){let x={done:a,misses:i},k=o_(
t);for(let v of k){if(u.halted||u.closed)break;let{why:N,givesUp:T}=await n_(e,v);if(x=N?{...x,misses:[...x.misses,{job:v,why:N}]}:{...x,done:x.done+1},c(x),T)break}n(u.closed?[]:k.slice(x.done+x.misses.
length)),lo();let O=x.done===t.length;if(!O&&!u.closed)return r("ended");u.closed||o(),io({text:`${e.done} ${Hp(x.done,t.length)}.`,bad:!O})}Oe(()=>()=>void(u.closed=!0),[]),Oe(()=>{s==="acting"&&(m.current?.
focus(),h())},[s]);let d=q(t.length,"job"),b=t.length-a-i.length,_={asking:`${e.verb} ${d}?`,acting:`${e.doing} ${d}\u2026`,ended:`${e.done} ${Hp(a,t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${_}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-b/t.length}></progress>`}
		${i.length>0&&l`<${r_} misses=${i} />`}
		${s==="ended"&&b>0&&l`<p>It ended before the other ${q(b,"job")}.</p>`}
		<div class="actions">
			<button ref=${m} onClick=${s==="acting"?()=>u.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${d}</button>
			`}
		</div>`}var Hp=(e,t)=>e===t?q(t,"job"):`${M(e)} of ${q(t,"job")}`;function r_({misses:e}){return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${Qe(t)}>${t.name&&l`<${ft} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var l_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Jp({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(T=>T!=="queue"&&T!=="state"),i=Zf(e),{data:c}=W(n?ae("queues",n):"",ge),u=n?c?.queue===n&&Tl(c):t.jobs,m=o==="failed"&&!s&&Xa(e),h=Xa(e)?{...i,state:""}:{queue:n,reason:s},d=po(m||s?h:void 0),
b=de(null),_=Wp({...i,order:o?"":"newest"},b),x=Pn(d.data?.reasons.find(({key:T})=>T===s)?.label??""),k=ll(e,x).filter(({key:T})=>T!=="state"),O=n&&c&&l`<${Ol} queue=${c} unserved=${t.unserved} />`,v=a.
length===0&&u,N=_.jobs.some(T=>T.waits_for==="group_hold");return l`<${be} title="Jobs" above=${n&&[n,C("queue",{name:n})]} badge=${O}>
			${n&&r&&l`<${ti} queue=${n} group=${r} held=${N} />`}
			<${Xf} filter=${i} reason=${x} />
		<//>
		<${a_} queue=${n} />
		<${Qf} filter=${e} reloadedAt=${t.reloaded_at}
			hasRemote=${t.remote_workers.total>0} />
		${k.length>0&&l`<div class="chips">
			${k.map(({key:T,label:z,value:F})=>l`<a class="chip" href=${we({[T]:""})} title=${F}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${z}</span>
				<bdi>${F}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${we({state:"",reason:""})} aria-current=${!o}>
				All <span>${v&&M(Object.values(v).reduce((T,z)=>T+z))}</span>
			</a>
			${Object.entries(St).map(([T,z])=>l`
				<a aria-current=${T===o} href=${we({state:T,reason:T==="failed"?s:""})}>
					${z} <span>${v&&M(v[T])}</span>
				</a>
			`)}
		</nav>
		${m&&(d.data?.reasons.length??0)>1&&l`
			<${mo} polled=${d} filter=${e} most=${4} />
		`}
		<div ref=${b}><${c_} results=${_} state=${o} narrowed=${a.length>0} /></div>
		${_.leftOutNotices&&_.jobs.length>0&&l`<p class="reach muted"><${Gp} /></p>`}
		<${Bp} reach=${_.reach} />`}function Gp(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${we({dead_letter:"1"})}>Show the failure notices</a>`}function a_({queue:e=""}){let[t,n]=H(e),[o,s]=H(!1);Et(()=>n(e),[e]);let r=W(o?le("queues",{match:t.trim(),order:"load",limit:20}):"",ze);
function a(i){i.preventDefault();let{field:c,words:u}=i.target;ao(we({queue:t.trim(),...u.value.trim()&&{[c.value]:u.value.trim()}})),u.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(l_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var i_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function c_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:u}=e,m=Kr(o.some(k=>k.state==="reserved"&&k.progress)),h=jp(e),d=[tt()&&(!t||Cl.includes(t))&&zp(h),{title:"Job",cell:k=>l`<${d_} job=${k} withState=${!t} latest=${m(
k)} />`},{title:"Queue",style:"w9 medium",cell:k=>l`<a class="quiet" href=${we({queue:k.queue})}>${k.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:k=>l`<span title=${Jr(k)}>${Uu(k)}</span>`},
{title:"Run time",style:"number w7 medium",cell:k=>l`<${Vp} job=${k} />`},{title:i_.get(t)??"When",style:"number w7 muted",cell:k=>l`
				${t&&Zs(k)?"no time-out":l`<${ue} at=${u_(k,t)} />`}
				<${Vp} job=${k} below />
			`},tt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:k=>l`<${sl} job=${k} inRow />`}],b=c>0&&r!==null,_=n||e.leftOutNotices&&o.length<it,x=n?`${q(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		${u&&(rt(u).status===404?l`<${te} title="No queue has this name">
				Look in <a href=${we({queue:""})}>all queues</a>, or see <a href=${C("queues")}>their names</a>.
			<//>`:l`<${Q} tone="bad">${he(u.message)}<//>`)}
		${_&&b&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${x}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${ve} label="Jobs" columns=${d} rows=${o} id=${k=>k.id} />
			<${Up} selection=${h} />
			<footer>
				<span>${b?x:q(o.length,"job")}</span>
				${b&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!u&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${te} title="Only failure notices"><${Gp} /><//>`:l`<${m_} state=${t} narrowed=${n} />`)}
	<//>`}function u_(e,t){return e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function Vp({job:e,below:t}){let n=je(lt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[E(o),n]:e.last_attempt&&
f_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${ie}</span>`;let r=se(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var f_=e=>[
E(e.started_at),E(e.ended_at)];function d_({job:e,withState:t,latest:n}){let o=je(()=>Sf(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${uo(e.waits_for)}`,r=je(()=>({
progress:e.progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${Qe(e)}>${e.name?l`<${ft} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${ol} job=${e} />`}
			${e.original_id!==e.id&&l`<${ce}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Nn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${sr} awaits=${e.awaits} /></p>`}
		${a&&t&&!Zs(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ue} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${Ha} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${nl} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${we({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${cs(e.reason)}</p>
		`}`}var p_=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function m_({state:e,narrowed:t}){if(t)return l`<${te} title="No job matches">
			${e?l`Remove a filter, or <a href=${we({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=p_.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${te} title=${n}>${o}<//>`}function Yp({params:{prefix:e,from:t}}){return l`<${be} title="Locks"><${Tt} label="Name begins with" param="prefix" value=${e} /><//>
		<${h_} />
		<${$_} prefix=${e} from=${t} />`}var Qp=.9;function h_(){let{data:e}=W("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries(
{locks:t,values:n}).map(([c,u])=>({name:c,share:Math.max(u.keys/o.keys,u.bytes/o.bytes),note:`${Yt(u.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${Bn(o.keys)}`;return l`${a.map(({name:c,share:u})=>u>=
Qp&&l`<${Q} tone="warn">
			<b>The space for ${c} is ${Eo(u)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ee} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Ee} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Ee} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${Bn(r.forced)} freed by force" />
			<${Ee} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:u,note:m})=>l`<${Ee} label="Space used by ${c}"
				value=${Eo(u)} note=${m} tone=${u>=Qp?"warn":void 0} />`)}
		</div>`}function $_({prefix:e,from:t}){let n=W(le("locks",{prefix:e,cursor:t,limit:it}),ge),o=ds();if(!n.data)return l`<${L}><${ee} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${__} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:u,node:m,owner:h,holder:d})=>l`<${w_} origin=${u} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(m)}</bdi>, owner <bdi>${h}</bdi></p>
				<${y_} state=${d} name=${c} />`},Bi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Se(E(c))}">${at(c)}</time>
		`),Bi("Expires","w9",c=>l`<${v_} lock=${c} at=${a} />`),Bi("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),tt()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${k_} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${g_} prefix=${e} paged=${!!(t||r)} />`:l`<${ve} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${we({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${we({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Bi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function g_({prefix:e,paged:t}){return t?l`<${te} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${te} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${we({prefix:""})}>all locks</a>.
		<//>`:l`<${te} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Zp="laravel_unique_job:",b_=[[Zp,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function __({name:e}){let[t,n]=b_.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${Pl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${Pl(o)}</span>${Pl(e.slice(o.length))}</bdi>
		<a class="tag" href=${we({prefix:o,from:""})}>${n}</a>`}function Pl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function w_({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?Qe(e):t==="schedule"&&C("schedule",{name:n}),r=l`<${ft} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Kp={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function y_({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Kp[e]??Kp.unknown,r=e==="ended"&&t.includes(Zp);return l`<p class="holder-state" title=${s}><${ce} tone=${r?"calm":o}>${n}<//></p>`}function v_({lock:{expires_in:e,
tied:t},at:n}){let o=E(n)+(e??0),s=o-lt()<1?"now":`in ${Pe(o-lt())}`;return l`${e!==null&&l`<span title=${Se(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function k_({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await ye("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${Pl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${ot} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var x_=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Xp=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},em=e=>W(le("history/names",{range:e}),Te*2),tm=(e,t)=>t?nt(e.done*60/t):
ie,nm=({done:e,failed:t})=>t?`${nt(Math.round(t*1e3/(e+t))/10)}%`:ie;function om(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${se(n.
before)} to ${se(n.after)}`:""}function sm({params:e}){let t=Kn(e),n=em(t),o=x_.find(_=>_===e.order)??"done",s=Nt(e),{rows:r=[],other:a=null,seconds:i=0}=n.data??{},c=new Map(r.map(_=>[_,om(n.data,_)])),
u=r.filter(_=>fs(_.name||_.queue,e.match)).sort((_,x)=>(x[o]??-1)-(_[o]??-1)),m=!e.order&&!!n.data?.slower;m&&u.sort((_,x)=>+!c.get(_)-+!c.get(x)),a&&!e.match&&u.push(a);let h=(_,x,k)=>({title:_,order:x,
style:`number w7 ${k}`,cell:O=>se(O[x])}),d=[{title:"Job class",cell:_=>_===a?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${C("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?l`<${ft} name=${_.name} />`:l`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>
				${c.get(_)&&l`<p class="remark warn">${c.get(_)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:_=>M(_.done)},{title:"A minute",style:"number w6 large",cell:_=>tm(_,i)},{title:"Fai\
led",order:"failed",style:"number w6",cell:_=>_===a?M(_.failed):l`<${zn} n=${_.failed} tone="bad" label="failed"
					href=${C("jobs",{state:"failed",...Xp(_)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:nm},h("Median wait","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Median run",
"run_p50","medium"),h("Run p95","run_p95","small")],b=e.match?"No job has had such a class":`No jobs in the last ${t}`;return l`<${be} title="Job classes">
			<${Tt} label="Find a class" value=${e.match} />
			<${Yn} range=${t} />
		<//>
		<${L}>
			${!n.data&&l`<${ee} of=${n} />`}
			${n.data&&u.length===0&&l`<${te} title=${b}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${u.length>0&&l`
				<${ve} label="Job classes" columns=${d} order=${m?void 0:o}
					rows=${u.slice(s,s+it)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${At} from=${s} total=${u.length} />
			`}
		<//>`}function rm({params:e}){let{name:t="",queue:n=""}=e,o=Xp(e),s=Kn(e),r=Es(s,o),a=po(o),{data:i}=em(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),u=c&&om(i,c),m=["Job classes",C("names",{range:e.
range})];return l`<${be} title=${t||`Unnamed in ${n}`} above=${m}>
			<a class="button" href=${C("jobs",o)}>Show its jobs</a>
			<${Yn} range=${s} />
		<//>
		${u&&l`<${Q} tone="warn">${u}, in the median.<//>`}
		<div class="figures">
			<${Ee} label="Completed" value=${c?M(c.done):ie}
				note="${c&&i?tm(c,i.seconds):0} a minute"
				href=${C("jobs",{state:"completed",...o})} />
			<${Ee} label="Failed" value=${c?M(c.failed):ie}
				note=${c?.failed?`${nm(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${C("jobs",{state:"failed",...o})} />
			<${Ee} label="Median wait" value=${se(c?.wait_p50??null)} note="half start sooner" />
			<${Ee} label="Wait p95" value=${se(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ee} label="Median run" value=${se(c?.run_p50??null)} note="half are quicker" />
			<${Ee} label="Run p95" value=${se(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${Ns} history=${r} backlog=${!1} />
		<${As} history=${r} />
		<${mo} polled=${a} filter=${o} />`}function lm(e){return(e?`last backup ${Pe(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*am(e){e?.overdue&&(yield{tone:"warn",href:C("schedules"),text:`The last good backup is ${Pe(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var S_={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function im({list:e}){if(!e.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${T_} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function T_({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:u}=e,m=[[i?"Were waiting":"Waiting",a===null?ie:M(n)],["Refused",a===null?ie:
M(o)],["Oldest row",r===null?ie:Pe(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${u&&l`<${ce} tone="warn">${S_[u]??u}<//>`}
			</div>
			<p class="muted"><${O_} outbox=${e} /></p>
		</div>
		<dl>${m.map(([h,d])=>l`<div><dt>${h}</dt><dd>${d}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function O_({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${Pe(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${Pe(e)} ago by <bdi>${n}</bdi>`}
function*cm(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:he(o)})}var M_=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],C_=["failed","requests","p50","p95"],um=5;function fm({params:e}){let{since:t="1h",route:n=""}=e,o=W(le("pages",{since:t,
route:n}),["reload","1h"].includes(t)?ge:ze),{data:s}=o,r=n?["Pages",C("pages",{since:e.since})]:void 0,a=l`<${be} title=${n||"Pages"} above=${r}>
		${!n&&l`<${Tt} label="Find a route" value=${e.match} />`}
		<${En} label="Time range" options=${M_} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${Q} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${he(c)}
		<//>`)}
		<${$m} sums=${s.total} label="Requests" note="since ${Se(E(s.since))}" />
		<${P_} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${E_} errors=${s.errors.filter(i=>mm(i,e))} />`}
		<${A_} range=${N_(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${R_} nodes=${s.nodes} />`}`:l`${a}<${ee} of=${o} />`}function dm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${q(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${$m} sums=${e} label="Pages" note=${t} href=${C("pages")} />`}function*pm({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=C("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let u=o<n?M(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${M(
n)} of ${q(t,"page")} failed ${c}.`,advice:`${u} of them since the last reload${r?`, most often ${Hi(r)}`:""}.`}}else if(s>0){let u=`${q(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:u,advice:`None has ${c}.`}}else if(n>0){let u=`${q(n,"page")} failed ${c}.`;yield{tone:"calm",href:C("pages"),text:u,advice:"None has since the last reload."}}if(a.length>0){let u=`\
The pages of ${q(a.length,"node")} are not counted here.`;yield{tone:"calm",href:C("pages"),text:u,advice:he(a[0].reason)}}}var Hi=({method:e,route:t})=>`${e} ${t}`,mm=(e,t)=>fs(Hi(e),t.match),hm=({failed:e,
requests:t})=>e?Eo(e/t):ie;function $m({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ee} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Ee} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${hm(e)} of them`:"no 5xx"} href=${o} />
		<${Ee} label="Median page time" value=${se(e.p50)} note="half are quicker" href=${o} />
		<${Ee} label="Page time p95" value=${se(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var gm=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:hm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>se(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>se(e.p95)}];function bm({
route:e}){return l`<a class="row route" href=${we({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function P_({pages:{routes:e,other:t},params:n}){let o=C_.find(i=>i===n.order)??"failed",s=Nt(n),r=e.filter(i=>mm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${bm} route=${i} />`:l`<span class="muted">All others</span>`},...gm];return l`<${L}>
		${r.length===0&&l`<${te} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${ve} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${Hi(i)}`} />
			<${At} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function E_({errors:e}){let[t,n]=H(!1),o=de(null),s=de(e);if(us(o.current)||(s.current=e),e.length===0)return null;let r=e.length>um&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,um)).map(a=>l`<li>
				<div>
					<${ce} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${bm} route=${a} />
					<span class="muted"><${ue} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function N_(e){let t=(lt()-E(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function A_({range:e,route:t}){let n=W(le("history/pages",{range:e,route:t}),e==="hour"?Te*2:ze),{data:o}=n,s=je(()=>o&&
Fi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${ee} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Ln} ...${r} title="Pages a minute" lines=${a} format=${nt} tick=${Bn} />
		<${Ln} ...${r} title="Page time" lines=${i} format=${se} tick=${se} log />
	</div>`}function R_({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ue} at=${n.since} />`},...gm.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${ve} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var _m={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},wm=({id:e})=>C("scheduled-task",{id:e});function ym({task:e}){
return e.paused?l`<${ce} tone="warn">Paused<//>`:e.hanging_since?l`<${ce} tone="bad">Hanging<//>`:e.failing_since?l`<${ce} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ce} tone="bad">Overdue<//>`}function L_({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&E(t)>E(e.started_at)))return l`Skipped<p class="muted"><${ue} at=${t} /></p>`;if(!e)return l`<span class="faint">${ie}</span>`;let[n,o]=_m[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ue} at=${e.started_at} /></p>`}var F_=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${wm(e)}><${ft} name=${e.name} /></a>
				<${ym} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${L_} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?se(e.duration_ms/1e3):ie},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&E(e)<=lt()?"due":l`<${ue} at=${e} />`}];function ji({schedule:e,params:t}){let n=Nt({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:it,offset:n||""},s=W(le("scheduled-tasks",o),Te),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${Tt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${ee} of=${s} />`}
		${r?.total===0&&l`<${te} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${ve} label="Scheduled tasks" columns=${F_} rows=${r.tasks}
				id=${i=>i.id} />
			<${At} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function vm({params:{id:e=""}}){let t=W(ae("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${be} title="Scheduled task" above=${["Schedules",C("schedules")]} />
			<${ee} of=${t} />`;let{task:n,runs:o}=t.data,s=C("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Se(E(n.next_at))}, ${Hn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&Se(E(n.hanging_since))],["Failing since",n.failing_since&&Se(E(n.failing_since))],["Last skipped",n.skipped_at&&`${Hn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${be} title=${n.name} above=${["Schedules",C("schedules")]}
			badge=${l`<${ym} task=${n} />`}>
			<${q_} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${Q} tone="bad">
			<b>It is overdue: it was due at ${Se(E(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${te} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${D_} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function q_({task:e}){return l`<${ot} verb="Forget" act=${async()=>(await ye("DELETE",ae("scheduled-tasks",e.id)),ao(C("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function D_({run:e,open:t}){let[n,o]=_m[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${se(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Se(E(e.started_at))}</span>
		</header>
		<${An} text=${e.error} open=${t} />
		<${gs} text=${e.output} open=${t} />
	</li>`}function I_(e){return e.hanging_since?["hangs",`A run began ${Hn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Hn(e.stayed_out_at??
"")}.`]}function*km({first:e,total:t}){for(let n of e){let[o,s]=I_(n);yield{tone:"warn",href:wm(n),text:`The scheduled task \u201C${n.name}\u201D ${o}.`,advice:s}}if(t>e.length){let n=`${q(t-e.length,
"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:C("schedules"),text:n}}}var W_=4;function Sm({overview:e}){let t=W("doctor",ze),n=W("notices",ze),[o,s]=H(!1),r=j_(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),W_),
c=a[0]?.tone??"good",u=a.length?`${q(a.length,"thing needs","things need")} attention`:"All is well",m=q(e.nodes.total,"node"),h=q(e.queues.total,"queue"),d=(o?r:r.slice(0,i)).map(({tone:b,text:_,advice:x,
href:k})=>l`<li class=${b}>
		<p>${k?l`<a href=${k}>${_}</a>`:l`<b>${_}</b>`} <span class="muted">${x}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${zt} name=${c} />${u}</h2>
			<div class="aside">${m} · ${h} · ${B_(e)} · ${lm(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${d}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":H_(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function B_(e){let t=q(e.processes.total,"worker process","worker processes");if(e.remote_workers.total===0)return t;let n=q(e.remote_workers.total,"remote worker");return e.processes.total>
0?`${t} \xB7 ${n}`:n}function H_(e,t){return`Show ${[e>0&&`${e} more`,t>0&&q(t,"hint")].filter(Boolean).join(", and ")}`}function j_(e,t,n){let o=[...z_(e),...am(e.backup),...cm(e.outboxes),...km(e.troubled_tasks),
...U_(e,t),...V_(e.notes,n)],s=["bad","warn","calm"];return[...pm(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*z_({nodes:e,ready:t,reason:n}){let o=C("cluster");e.leader?t||
(yield{tone:"bad",href:o,text:"This node is not ready.",advice:he(n)}):yield{tone:"bad",href:o,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let s=e.
leader?"The others go on without it. Start it again, or replace it.":"Start it again.";for(let r of e.down)yield{tone:"bad",href:o,text:`Node ${r} is down.`,advice:s};for(let r of e.silent)yield{tone:"\
warn",href:o,text:`Node ${r} does not answer.`,advice:"It may hang, or be overloaded."}}function*U_({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:C("queue",{name:r}),
text:`No worker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:C("schedul\
e",{name:r}),text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:C("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It \
starts no run until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:he(i)};if(r==="wait"&&!e.includes(a)){let u=n.limited.find(({queue:m})=>m===a);yield{...c,href:C(a?"q\
ueue":"queues",{name:a}),advice:u?`Its jobs wait for ${uo(u.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{
...c,href:C("jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:C("workers"),advice:"Otherwise \
its job waits for its time-out."};else if(r==="worker_failing")yield{...c,tone:"bad",href:C("workers"),advice:"It is started again after each crash."};else if(r==="schedule_missed"){let u=C(a?"schedul\
e":"schedules",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"It goes on with its next run.";yield{...c,href:u,advice:h}}}if(o.failed>0){let r=`${q(
o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:C("jobs",{state:"failed"}),text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"\
calm",href:C("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":
".");yield{tone:"calm",href:C("queues"),text:`${q(n.paused_total,"queue")} are paused:`,advice:r}}}var xm=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*V_(e,t){
let n=t.filter(o=>o.advice!=="do what the line says");for(let{check:o,level:s,text:r,advice:a}of n)if(!(s==="ok"||/^queues?\b/.test(o)||o==="failed pages"||xm.test(r)))if(o==="node"){let i=r.startsWith(
"daemon ")?C("workers"):void 0;yield{tone:s==="problem"?"bad":"warn",href:i,text:he(r),advice:he(a)}}else{let i=`${o[0].toUpperCase()}${o.slice(1)}:`;yield{tone:s==="problem"?"bad":"calm",text:i,advice:`${r}\
. ${he(a)}`}}for(let o of e.filter(s=>!xm.test(s))){let[,s=o,r=""]=/^(.{12,}?)[:.] (.*)$/s.exec(o)??[];n.some(a=>a.text.startsWith(s)&&a.text!==o)||(yield{tone:"warn",text:he(s),advice:he(r)})}}function Tm({params:e,overview:t}){let n=Kn(e),o=Es(n),s=W(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=W("queues?order=wait&limit=6",ge*2),i=po({}),{jobs:c,oldest:u}=t;
return l`<${be} title="Overview"><${Yn} range=${n} /><//>
		<${Sm} overview=${t} />
		<div class="figures">
			<${Ee} label="Pushed" value=${nt(Sl(r,"pushed"))}
				note="jobs a minute" href=${C("names")} />
			<${Ee} label="Completed" value=${nt(Sl(r,"done"))}
				note="jobs a minute" href=${C("jobs",{state:"completed"})} />
			<${Ee} label="Ready" value=${M(c.ready)}
				note="and ${M(c.delayed)} delayed" href=${C("jobs",{state:"ready"})} />
			<${Ee} label="Oldest wait" value=${u?at(u.since):ie}
				note=${u?`in ${u.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${u?C("queue",{name:u.queue}):C("queues")} />
			<${Ee} label=${St.reserved} value=${M(c.reserved)}
				note="on ${J_(t)}" href=${C("workers")} />
			<${Ee} label="Failed" value=${M(c.failed)} tone=${c.failed?"bad":void 0}
				note="${nt(Sl(r,"failed"))} more a minute" href=${C("jobs",{state:"failed"})} />
		</div>
		<${dm} pages=${t.pages} />
		<${im} list=${t.outboxes} />
		<div class="halves">
			<${L} title="Queues, by oldest wait"
					aside=${l`<a href=${C("queues",{order:"wait"})}>All queues</a>`}>
				${!a.data&&l`<${ee} of=${a} />`}
				${a.data?.total===0&&l`<${Di} />`}
				${!!a.data?.total&&l`
					<${Ii} queues=${a.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${mo} polled=${i} />
		</div>
		<${Ns} history=${o} />
		<${As} history=${o} />`}function J_(e){let t=q(e.processes.total,"process","processes"),n=e.remote_workers.total;return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:q(n,"remote worker")}function Om({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=W(t?ae("schedules",e,"missed"):"",Te),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=q(o.slots.length,
"run"),i=s===r?`of ${Se(E(s))}`:`from ${Se(E(s))} to ${Se(E(r))}`,c=async()=>{let{ids:h}=await ye("POST",le(ae("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${q(h.length,"job")}\
 of ${e}.`}},u=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],m=l`<${ot} verb="Back-fill ${a}" act=${c} ask=${u} style="primary" />`;return l`<${L} title="Missed runs" aside=${tt()&&
m}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Mm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Cm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Pm=e=>!!(e.failing_since||e.refused||e.uncomputable),zi=e=>Pm(
e)||e.troubled_tasks>0;function Em({schedule:e}){return e.paused?l`<${ce} tone="warn">Paused<//>`:Pm(e)?l`<${ce} tone="bad">Failing<//>`:zi(e)&&l`<${ce} tone="bad">${q(e.troubled_tasks,"task")} in trouble<//>`}
function Nm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${ot} verb="Run now" of=${e} act=${async()=>{let{id:r}=await ye("POST",ae("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:Qe({queue:t,id:r})}}} style=${o??"primary"} />
		<${Gs} kind="schedules" name=${e} paused=${n} style=${o} />`}function Am({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${q(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Rm({upcoming:e}){let t=e?[32,64].map(n=>`${Vs(e.from+n*e.step)} ${Dr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Lm({params:e}){
let t=W("schedules",Te),n=W("schedules/upcoming",ze*4),o=Nt(e),s=(t.data?.schedules??[]).filter(c=>fs(c.name,e.match)).sort((c,u)=>Number(zi(u)||u.paused)-Number(zi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${C("schedule",{name:c.name})}>${c.name}</a>
					<${Em} schedule=${c} />
				</div>
				<p class="arguments">${Cm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[u,m]=Mm.get(c?.outcome??"")??[ie,"faint"];return l`<span class=${m}>${u}</span>
			${c&&l`<p class="muted"><${ue} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ue} at=${c.next_at} />`},{title:l`<${Rm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Am} upcoming=${n.
data} name=${c.name} />`},tt()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${Nm} schedule=${c} style="small" />`}],i=e.match?l`<${te} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${te} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${be} title="Schedules"><${Tt} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${ee} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${ve} label="Schedules" columns=${a} rows=${s.slice(o,o+it)}
					id=${c=>c.name} />
				<${At} from=${o} total=${s.length} />
			`}
		<//>
		<${ji} params=${e} />`}function Fm({params:e}){let{name:t=""}=e,n=W("schedules",Te),o=W(ae("schedules",t,"history"),ge*2),s=W(`${ae("schedules",t,"next")}?limit=5`,Te),r=W("schedules/upcoming",ze*4),
a=ds(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${Em} schedule=${i} />`,u=l`<${be} title=${t} above=${["Schedules",C("schedules")]} badge=${c}>
		${i&&l`<${Nm} schedule=${i} />`}
	<//>`;if(!i)return l`${u}<${ee} of=${n.data?o:n} />`;let m=o.data?.runs,h=[["Rule",l`<code>${Cm(i)}</code>`],["Queue",l`<a href=${C("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs so far",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&Se(E(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${Hn(i.last_missed_at)}: ${i.missed_reason}`]],d=s.data?.next.map(b=>[Se(E(b)),l`<${ue} at=${b} />`])??[];return l`${u}
		${(i.refused||i.uncomputable)&&l`<${Q} tone="bad">${he(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${Q} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${Om} schedule=${i} />
		${i.tasks>0&&l`<${ji} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!m&&l`<${ee} of=${o} />`}
				${m?.length===0&&l`<${te} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!m?.length&&l`<ol class="timeline">
					${m.map((b,_)=>l`
						<${G_} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${h} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${Am} upcoming=${r.data} name=${t} />
						<${Rm} upcoming=${r.data} />
					</div>
					<${Zt} rows=${d} />
					${s.data?.next.length===0&&l`<${te} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function G_({run:e,queue:t,open:n,nameOf:o}){let[s,r]=Mm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${se(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${Qe({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Se(E(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${An} text=${e.reason||e.cut_off} open=${n} />`}
		<${gs} text=${e.output} open=${n} />
	</li>`}var Ui=`pogod wanted ${location.pathname}`,Q_=10*6e4;function K_(e){Ao(t=>t.setItem(Ui,`${Date.now()} ${e}`))}function Y_(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Ao(n=>n.getItem(Ui))??"")??[];return Ao(n=>n.
removeItem(Ui)),Date.now()-Number(e)<Q_?t:""}function qm({address:{view:e,params:t},onDone:n}){let[o,s]=H({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await tu(i),await n();let c=Y_();
e==="sign-in"&&Po(t.view?`#/${t.view}`:c||C(""))}catch(c){s({busy:!1,refusal:he(rt(c).message)})}}Oe(()=>{e!=="sign-in"&&K_(C(e,t))},[e,t]),Oe(()=>{e!=="sign-in"||!t.code||(Po(C("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Oa} alt="" width="36" height="36" />
		<${be} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${Q} tone="bad">${o.refusal}<//>`}</div>
		${Ge.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ge.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ge.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${qr()&&!o.busy&&l`<p><a href=${C("")}>Go on as ${Ge.name}</a></p>`}
	</main>`}var Zn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function Z_({view:e,params:t}){return new Map([["pages",Zn("since","route","match","order","from")],["jobs",Yf],["queues",Zn("match","order","from")],
["names",Zn("match","order","from","range")],["name",Zn(t.name?"name":"queue","range")],["batches",Zn("match","from")],["schedules",Zn("match","from","task","tasks-from")],["workers",Zn("match","from",
"supervisors-from","range")],["locks",Zn("prefix","from")],["channels",Zn("app","match")]]).get(e)}function X_(e){let t=Z_(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Dm({address:e,children:t}){let n=X_(e);return n?l`<${be} title="Not understood" />
		<${L}><${te} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${we({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${C("")}>begin at the overview</a>.
		<//><//>`:t}function Im({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=E(e)+t-lt();return n>0?`Its jobs are freed in ${Pe(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${Pe(t)} of silence.`}function Wm({running:e,processes:t,max_processes:n}){let o=q(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Vi({crashes:e,last_exit:t}){return`${q(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var ew=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"],["budget","its budget is used up"],["processor","pages need the processors"]]),El=e=>`Jobs wait, but no process is added: ${ew.get(e)??e}.`;function Bm({stopping:e,job:t},{silent:n}){return n?"Un\
known":e?"Stopping":t?"Running":"Idle"}function Nl({silent:e,commands:t}){return e?"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var Ji=12;function Al({queues:e}){return l`${e.slice(0,Ji).map(t=>l`<a class="tag" href=${C("queue",{name:t})}>${t}</a>`)}
		${e.length>Ji&&l`<span class="muted">and ${q(e.length-Ji,"more queue")}</span>`}`}var tw=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?zm(e):ie},{title:"State",style:"w7",cell:ow},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||ie},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?at(e):ie},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function Hm({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${ve} label="Daemons" columns=${tw} rows=${e}
			id=${t=>t.name} />
	<//>`}function jm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Un(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${nw} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function nw({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${Q} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${zm(e)}<//>
		${o&&l`<${No} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function ow({state:e,failing:t}){return t?l`<${ce} tone="bad">Failing<//>`:e==="running"?l`<${ce} tone="good">Running<//>`:l`<${ce} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function zm({
last_exit:e,last_exit_at:t}){return l`<${ue} at=${t} />: ${e}`}function Um({params:e,progressOf:t}){let n=Nt(e),o=le("remote-workers",{match:e.match,limit:it,offset:n||""}),s=W(o,ge),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&`${M(r.running)} of ${M(
r.total)} busy`}>
		${!r&&l`<${ee} of=${s} />`}
		${r?.incomplete&&l`<${Q} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${te} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${sw} workers=${r.workers} progressOf=${t} />
			<${At} from=${n} total=${r.total} />
		`}
	<//>`}function sw({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a,release:i}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>
				${i&&l`<p class="muted" title=${i}>Release <bdi>${i}</bdi></p>`}`},{title:"Job",cell:r=>l`<${rw} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&at(r.since)},
{title:"Lease ends",style:"number w8 medium",cell:({job:r})=>r&&l`<${ue} at=${r.lease_ends_at} />`},tt()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${Zr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${ve} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function rw({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ue} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${Qe(t)}>${t.
name?l`<${ft} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${q(o,"more job")}`}
		</p>
		<${Nn} of=${n(t)} running />`}var Rs=e=>e.max_processes>e.processes;function Vm(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Rs):[]}function Jm({scaling:e,range:t}){let n=W(le("history/processes",{range:t}),t==="hour"?Te*2:ze),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${lw} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${ee} of=${n} /></div>`}function lw({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=je(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=Li(i.processes,i.processes.length),u=i.processes.map((h,d)=>s.from+d*s.step).slice(c),m=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:u.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:u.map(()=>o),dashed:!0}];return{times:u,lines:m}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Ln} ...${r} title=${t} marks=${s.marks} format=${nt} tick=${a} />`}var Rl="supervisors-from",Qi=20,aw=1e3,Gi=5,[iw,cw]=[3,50];function Gm(e){let t=Nt({from:e[Rl]}),n=le("supervisors",{match:e.match,limit:Qi,offset:t||""}),o=W(n,ge),s=de(!1);return s.current||=!!o.data?.
total,{polled:o,from:t,seen:s.current}}function Qm({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&a&&l`<${L} title="Supervisors"><${ee} of=${e} /><//>`;if(r.total===
0)return null;let i=r.total<=iw&&r.supervisors.flatMap(Km).length<=cw;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>Qi&&l`<${uw} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${fw} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${At} from=${t} total=${r.total} param=${Rl} size=${Qi} />
	<//>`}var Km=({commands:e})=>e.flatMap(({running:t})=>t);function uw({match:e}){let{data:t}=W(le("supervisors",{match:e,limit:aw}),ze),n=t?.supervisors.filter(Nl)??[];return n.length>0&&l`<${Q} tone="warn">
		<b>${q(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Gi).map(o=>l`<p>
			${Nl(o)}:${" "}
			<a href=${C("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Gi&&l`<p>And ${M(n.length-Gi)} more.</p>`}
	<//>`}function fw({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=H(t);Oe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,u=Km(e),m=Nl(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:d})=>r(d.open)}>
		<summary>
			<span class="aside">${u.filter(({job:d})=>d).length} of ${u.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${m&&l`<${ce} tone=${m==="Short of memory"?"warn":"bad"}>${m}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${Q} tone="bad">
				<b>No node has heard of it for ${at(e.heard_at)}.</b> ${Im(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(d=>l`
				<${dw} key=${d.name} command=${d} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function dw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Al} queues=${n} /></div>
			<span class="aside">${Wm(e.command)}</span>
		</header>
		${s&&l`<${Q} tone="bad">
			<b>It keeps crashing.</b> ${Vi(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${Q} tone="warn">${El(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Vi(e.command)}</p>`}
		${a.length>0&&l`<${pw} ...${e} />`}
	</div>`}function pw({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${at(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>Bm(s,t)},{title:"Job",cell:s=>l`<${mw} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&at(s.since)}];return l`<${ve} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function mw({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${Qe(e)}>${e.name?l`<${ft} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${q(t-1,"more job")}`}
		</p>
		<${Nn} of=${n(e)} running />`}function Xm({params:e,overview:t}){let n=W("nodes",ge),o=n.data?.nodes,s=Vm(o?.find(m=>m.self)?.report),r=Kr(t.jobs.reserved>0),a=Kn(e),i=Gm(e),c=t.remote_workers.total>0||i.seen||!!e.match,u=c?o?.filter(
m=>!hw(m)):o;return l`<${be} title="Workers">
			${c&&l`
				<${Tt} label="Find a remote worker" page=${["from",Rl]} value=${e.match} />
			`}
			${s.length>0&&l`<${Yn} range=${a} />`}
		<//>
		${o&&l`<${jm} nodes=${o} />`}
		<${Qm} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${Um} params=${e} progressOf=${r} />`}
		${!o&&l`<${ee} of=${n} />`}
		${u?.map(m=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Un(m)}</h2>`}
			${m.self&&s.length>0&&l`<${Jm} scaling=${s} range=${a} />`}
			<${$w} key=${m.id} node=${m} withRemote=${c} progressOf=${r} />
		`)}`}var hw=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function $w({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${Q} tone=${e.up?"warn":"b\
ad"}>
			${e.up?he(e.error):`Node ${Un(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(Ym),a=s.filter(c=>!Ym(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${te} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${Zm} workers=${r} progressOf=${n} />
		<${yw} report=${o} />
		<${Zm} workers=${a} progressOf=${n} />
		<${Hm} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${eh} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var Ym=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function Zm({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${bw} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var gw=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function eh({label:e,list:t,progressOf:n}){return l`<${ve} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||ie},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${Qe(r)}>
						${r.name?l`<${ft} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ce} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Nn} of=${n(r)} running />`:l`<span class="muted">${gw.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&at(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${C("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function bw({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ce} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Rs(e)?` \xB7 ${th(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${_w} worker=${e} /></div>
		${e.held_by&&l`<p class="inside muted">${El(e.held_by)}</p>`}
		<${eh} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ue} at=${e.last_error_at} />: ${Pn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function _w({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${C("schedule",{name:e})}>Its runs</a>`:
l`<${Al} queues=${n} />`}var th=e=>Rs(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,ww=e=>Rs(e)?e.current_processes:e.processes;function yw({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${ww(r)}`},o.some(Rs)&&{title:"Processes",style:"number w7 small",cell:th},{title:"Waiting",style:"number w6",cell:r=>M(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>M(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?ie:M(r)}];return o.length>0&&l`<${L}>
		<${ve} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var vw=new Map([["",[Tm,""]],["pages",[fm,"pages","route"]],["queues",[qp,"queues"]],["queue",[Ip,"queues","name"]],["jobs",[Jp,"jobs"]],["job",[If,"jobs","queue","id","step"]],["names",[sm,"names"]],
["name",[rm,"names","name","queue"]],["batches",[_u,"batches"]],["schedules",[Lm,"schedules"]],["schedule",[Fm,"schedules","name"]],["scheduled-task",[vm,"schedules","id"]],["locks",[Yp,"locks"]],["wo\
rkers",[Xm,"workers"]],["channels",[vu,"channels"]],["cluster",[wu,"cluster"]]]);function kw(){let e=ou(),[t,n]=H({}),o=de(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await _a()})}catch(r){
let a=rt(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Te)}o.current=!1}}return Oe(()=>{s(),Co.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!qr()||e.view==="sign-in"?l`<${qm} address=${e} onDone=${s} />`:l`<${xw} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${ee} of=${t} /></main>`}function xw({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=W("overview",ge),{data:r,problem:a}=s;Oe(()=>r&&ru(r.at),[r]),iu(),Tw();let[i,c,...u]=vw.get(n)??[Ow,"none"],m=JSON.stringify([n,u.map(_=>o[_])]),h=au(e,m),d=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${Sw} key=${m}>
			<${Dm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${ee} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${hu} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${Q} tone="bad">
					<b>${he(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${d&&l`<${Q} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${pu} />`}function Sw({children:e}){let[t]=Yc(n=>reportError(n));return t?l`<${Q} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Tw(){Et(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),ao(C("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Ow(){return l`<${be} title="Not found" />
		<${L}><${te} title="No view has this address">Begin at <a href=${C("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Bc(l`<${kw} />`,document.body);
