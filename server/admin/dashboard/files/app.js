var pr,Fe,Ai,mm,Jn,Oi,Ri,Li,Ml,ir,Ts,qi,Cl,Pl,Ol,pm,fr={},dr=[],hm=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,hr=Array.isArray;function En(e,t){for(var n in t)e[n]=t[n];return e}
function El(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Nl(e,t,n){var o,s,r,l={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:l[r]=t[r];if(arguments.length>2&&(l.children=arguments.length>3?
pr.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)l[r]===void 0&&(l[r]=e.defaultProps[r]);return cr(e,l,o,s,null)}function cr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Ai,__i:-1,__u:0};return s==null&&Fe.vnode!=null&&Fe.vnode(r),r}function $r(e){return e.children}function ur(e,t){this.props=e,this.context=t}function mo(e,t){if(t==null)return e.__?mo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?mo(e):null}function $m(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=En({},t);r.__v=t.__v+1,Fe.vnode&&Fe.vnode(r),Al(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??mo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,Wi(o,r,s),t.__e=t.__=null,r.__e!=n&&Di(r)}}function Di(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Di(e)}function Ci(e){(!e.__d&&(e.__d=!0)&&Jn.push(e)&&!mr.__r++||Oi!=Fe.debounceRendering)&&((Oi=Fe.debounceRendering)||Ri)(mr)}function mr(){
try{for(var e,t=1;Jn.length;)Jn.length>t&&Jn.sort(Li),e=Jn.shift(),t=Jn.length,$m(e)}finally{Jn.length=mr.__r=0}}function Fi(e,t,n,o,s,r,l,i,u,f,p){var $,m,b,y,x,M,A=o&&o.__k||dr,v=t.length;for(u=gm(n,
t,A,u,v),$=0;$<v;$++)(b=n.__k[$])!=null&&(m=b.__i!=-1&&A[b.__i]||fr,b.__i=$,M=Al(e,b,m,s,r,l,i,u,f,p),y=b.__e,b.ref&&m.ref!=b.ref&&(m.ref&&Rl(m.ref,null,b),p.push(b.ref,b.__c||y,b)),x==null&&y!=null&&
(x=y),4&b.__u?(u=ji(b,u,e),m.__e&&(m.__e=null)):typeof b.type=="function"&&M!==void 0?u=M:y&&(u=y.nextSibling),b.__u&=-7);return n.__e=x,u}function gm(e,t,n,o,s){var r,l,i,u,f,p=n.length,$=p,m=0;for(e.
__k=new Array(s),r=0;r<s;r++)(l=t[r])!=null&&typeof l!="boolean"&&typeof l!="function"?(typeof l=="string"||typeof l=="number"||typeof l=="bigint"||l.constructor==String?l=e.__k[r]=cr(null,l,null,null,
null):hr(l)?l=e.__k[r]=cr($r,{children:l},null,null,null):l.constructor===void 0&&l.__b>0?l=e.__k[r]=cr(l.type,l.props,l.key,l.ref?l.ref:null,l.__v):e.__k[r]=l,u=r+m,l.__=e,l.__b=e.__b+1,i=null,(f=l.__i=
bm(l,n,u,$))!=-1&&($--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>p?m--:s<p&&m++),typeof l.type!="function"&&(l.__u|=4)):f!=u&&(f==u-1?m--:f==u+1?m++:(f>u?m--:m++,l.__u|=4))):e.__k[r]=null;
if($)for(r=0;r<p;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=mo(i)),Bi(i,i));return o}function ji(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
ji(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=mo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function bm(e,t,n,o){var s,r,l,i=e.key,u=e.type,f=t[n],p=f!=null&&(2&f.__u)==0;if(f===null&&i==null||p&&i==f.key&&u==f.type)return n;if(o>(p?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[l=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&u==f.type)return l}return-1}function Ei(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||hm.test(t)?n:n+"px"}function ar(e,t,n,o,s){var r,
l;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ei(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ei(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(qi,"$1")),l=t.toLowerCase(),t=l in e||t=="onFocusOut"||t=="onFocusIn"?l.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Ts]=o[Ts]:(n[Ts]=Cl,e.addEventListener(t,r?Ol:
Pl,r)):e.removeEventListener(t,r?Ol:Pl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Ni(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[ir]==null)t[ir]=Cl++;else if(t[ir]<n[Ts])return;return n(Fe.event?Fe.event(t):t)}}}function Al(e,t,n,o,s,r,l,i,u,f){
var p,$,m,b,y,x,M,A,v,P,T,z,R,te,K,ne,G=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),r=[i=t.__e=n.__e]),(p=Fe.__b)&&p(t);e:if(typeof G=="function"){$=l.length;try{if(v=t.props,
P=G.prototype&&G.prototype.render,T=(p=G.contextType)&&o[p.__c],z=p?T?T.props.value:p.__:o,n.__c?A=(m=t.__c=n.__c).__=m.__E:(P?t.__c=m=new G(v,z):(t.__c=m=new ur(v,z),m.constructor=G,m.render=wm),T&&T.
sub(m),m.state||(m.state={}),m.__n=o,b=m.__d=!0,m.__h=[],m._sb=[]),P&&m.__s==null&&(m.__s=m.state),P&&G.getDerivedStateFromProps!=null&&(m.__s==m.state&&(m.__s=En({},m.__s)),En(m.__s,G.getDerivedStateFromProps(
v,m.__s))),y=m.props,x=m.state,m.__v=t,b)P&&G.getDerivedStateFromProps==null&&m.componentWillMount!=null&&m.componentWillMount(),P&&m.componentDidMount!=null&&m.__h.push(m.componentDidMount);else{if(P&&
G.getDerivedStateFromProps==null&&v!==y&&m.componentWillReceiveProps!=null&&m.componentWillReceiveProps(v,z),t.__v==n.__v||!m.__e&&m.shouldComponentUpdate!=null&&m.shouldComponentUpdate(v,m.__s,z)===!1){
t.__v!=n.__v&&(m.props=v,m.state=m.__s,m.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(E){E&&(E.__=t)}),dr.push.apply(m.__h,m._sb),m._sb=[],m.__h.length&&l.push(m),i=mo(n);break e}m.componentWillUpdate!=
null&&m.componentWillUpdate(v,m.__s,z),P&&m.componentDidUpdate!=null&&m.__h.push(function(){m.componentDidUpdate(y,x,M)})}if(m.context=z,m.props=v,m.__P=e,m.__e=!1,R=Fe.__r,te=0,P)m.state=m.__s,m.__d=
!1,R&&R(t),p=m.render(m.props,m.state,m.context),dr.push.apply(m.__h,m._sb),m._sb=[];else do m.__d=!1,R&&R(t),p=m.render(m.props,m.state,m.context),m.state=m.__s;while(m.__d&&++te<25);m.state=m.__s,m.
getChildContext!=null&&(o=En(En({},o),m.getChildContext())),P&&!b&&m.getSnapshotBeforeUpdate!=null&&(M=m.getSnapshotBeforeUpdate(y,x)),K=p!=null&&p.type===$r&&p.key==null?Hi(p.props.children):p,i=Fi(e,
hr(K)?K:[K],t,n,o,s,r,l,i,u,f),m.base=t.__e,t.__u&=-161,m.__h.length&&l.push(m),A&&(m.__E=m.__=null)}catch(E){if(l.length=$,t.__v=null,u||r!=null){if(E.then){for(t.__u|=u?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(ne=r.length;ne--;)El(r[ne])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),E.then||Ii(t),Fe.__e(E,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=_m(n.__e,t,n,o,s,r,l,u,f);return(p=Fe.diffed)&&p(t),128&t.__u?void 0:i}function Ii(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Ii))}function Wi(e,t,n){for(var o=0;o<
n.length;o++)Rl(n[o],n[++o],n[++o]);Fe.__c&&Fe.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Fe.__e(r,s.__v)}})}function Hi(e){return typeof e!="object"||e==
null||e.__b>0?e:hr(e)?e.map(Hi):e.constructor!==void 0?null:En({},e)}function _m(e,t,n,o,s,r,l,i,u){var f,p,$,m,b,y,x,M=n.props||fr,A=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!v&&(v?b.localName==v:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(A);e=document.createElementNS(s,v,A.is&&A),i&&(Fe.__m&&Fe.__m(t,r),i=!1),r=null}if(v==null)M===A||i&&e.data==A||(e.data=A);else{if(r=v=="textarea"&&
A.defaultValue!=null?null:r&&pr.call(e.childNodes),!i&&r!=null)for(M={},f=0;f<e.attributes.length;f++)M[(b=e.attributes[f]).name]=b.value;for(f in M)b=M[f],f=="dangerouslySetInnerHTML"?$=b:f=="childre\
n"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"defaultChecked"in A||ar(e,f,null,b,s);for(f in A)b=A[f],f=="children"?m=b:f=="dangerouslySetInnerHTML"?p=b:f=="value"?y=b:f=="checked"?x=b:i&&
typeof b!="function"||M[f]===b||ar(e,f,b,M[f],s);if(p)i||$&&(p.__html==$.__html||p.__html==e.innerHTML)||(e.innerHTML=p.__html),t.__k=[];else if($&&(e.innerHTML=""),Fi(t.type=="template"?e.content:e,hr(
m)?m:[m],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,l,r?r[0]:n.__k&&mo(n,0),i,u),r!=null)for(f=r.length;f--;)El(r[f]);i&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=M[f])&&ar(e,f,y,M[f],s),f="checked",x!=null&&x!=e[f]&&ar(e,f,x,M[f],s))}return e}function Rl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){Fe.__e(s,n)}}function Bi(e,t,n){var o,s;if(Fe.unmount&&Fe.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Rl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){Fe.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Bi(o[s],t,n||typeof e.type!="function");n||
El(e.__e),e.__c=e.__=e.__e=void 0}function wm(e,t,n){return this.constructor(e,n)}function zi(e,t,n){var o,s,r,l;t==document&&(t=document.documentElement),Fe.__&&Fe.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],l=[],Al(t,e=(!o&&n||t).__k=Nl($r,null,[e]),s||fr,fr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?pr.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,l),Wi(r,e,l),e.props.
children=null}pr=dr.slice,Fe={__e:function(e,t,n,o){for(var s,r,l;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),l=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),l=s.__d),l)return s.__E=s}catch(i){e=i}throw e}},Ai=0,mm=function(e){return e!=null&&e.constructor===void 0},ur.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=En({},this.state),typeof e=="function"&&(e=e(En({},n),this.props)),e&&En(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Ci(this))},ur.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Ci(this))},ur.prototype.render=$r,Jn=[],Ri=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Li=function(e,t){return e.__v.
__b-t.__v.__b},mr.__r=0,Ml=Math.random().toString(8),ir="__d"+Ml,Ts="__a"+Ml,qi=/(PointerCapture)$|Capture$/i,Cl=0,Pl=Ni(!1),Ol=Ni(!0),pm=0;var po,Qe,Ll,Vi,br=0,Xi=[],nt=Fe,Ui=nt.__b,Gi=nt.__r,Ji=nt.diffed,Qi=nt.__c,Ki=nt.unmount,Yi=nt.__;function Ms(e,t){nt.__h&&nt.__h(Qe,e,br||t),br=0;var n=Qe.__H||(Qe.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function U(e){return br=1,ym(tc,e)}function ym(e,t,n){var o=Ms(po++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):tc(void 0,t),function(i){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,i);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Qe,!Qe.__f)){var s=function(i,u,f){if(!o.__c.__H)return!0;var p=!1,$=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){p=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&($=!0)}}),r){var m=r.call(this,i,u,f);return p?m||$:m}return!p||$};Qe.__f=!0;var r=Qe.shouldComponentUpdate,l=Qe.componentWillUpdate;Qe.componentWillUpdate=function(i,u,f){
if(this.__e){var p=r;r=void 0,s(i,u,f),r=p}l&&l.call(this,i,u,f)},Qe.shouldComponentUpdate=s}return o.__N||o.__}function Tt(e,t){var n=Ms(po++,3);!nt.__s&&Dl(n.__H,t)&&(n.__=e,n.u=t,Qe.__H.__h.push(n))}
function je(e,t){var n=Ms(po++,4);!nt.__s&&Dl(n.__H,t)&&(n.__=e,n.u=t,Qe.__h.push(n))}function he(e){return br=5,wt(function(){return{current:e}},[])}function wt(e,t){var n=Ms(po++,7);return Dl(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function ec(e){var t=Ms(po++,10),n=U();return t.__=e,Qe.componentDidCatch||(Qe.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function vm(){for(var e;e=Xi.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(gr),t.__h.some(ql),t.__h=[]}catch(n){t.__h=[],nt.__e(n,e.__v)}}}nt.__b=function(e){Qe=null,Ui&&Ui(e)},nt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Yi&&Yi(e,t)},nt.__r=function(e){Gi&&Gi(e),po=0;var t=(Qe=e.__c).__H;t&&(Ll===Qe?(t.__h=[],Qe.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(gr),t.__h.some(ql),t.__h=[],po=0)),Ll=Qe},nt.diffed=function(e){Ji&&Ji(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Xi.push(t)!==1&&Vi===nt.requestAnimationFrame||((Vi=nt.requestAnimationFrame)||
km)(vm)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Ll=Qe=null},nt.__c=function(e,t){t.some(function(n){try{n.__h.some(gr),n.__h=n.__h.filter(function(o){return!o.__||ql(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],nt.__e(o,n.__v)}}),Qi&&Qi(e,t)},nt.unmount=function(e){Ki&&Ki(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{gr(o)}catch(s){t=s}}),n.__H=void 0,t&&
nt.__e(t,n.__v))};var Zi=typeof requestAnimationFrame=="function";function km(e){var t,n=function(){clearTimeout(o),Zi&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Zi&&(t=requestAnimationFrame(
n))}function gr(e){var t=Qe,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Qe=t}function ql(e){var t=Qe;e.__c=e.__(),Qe=t}function Dl(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function tc(e,t){return typeof t=="function"?t(e):t}var nc=new URL("../../api/v1/",import.meta.url),Fl=`pogod ${nc.pathname}`,xm=1e4,ho=new EventTarget,ze={name:"",role:"",session:!1,tokens:!1},Nn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ot(e){return e instanceof Nn?e:new Nn(0,String(e))}function wr(){return ze.role==="read"||Ze()}function Ze(){return ze.role==="operate"||ze.role==="admin"}function $e(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ce(...e){return e.map(encodeURIComponent).join(
"/")}function kn(e,t){let n=AbortSignal.timeout(xm);return jl("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Me(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await jl(
e,t,o)}catch(s){if(ot(s).status!==419)throw s;return await Hl(),jl(e,t,o)}}function Go(){ho.dispatchEvent(new Event("change"))}async function jl(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new Nn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Il();s&&o.set("Authorization",`Bearer ${s}`),e!=="GET"&&(o.set("Content-Type","application/json"),ze.
csrf_token&&o.set("X-CSRF-TOKEN",ze.csrf_token));let r;try{r=await fetch(new URL(t,nc),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try again.";
throw new Nn(0,`The node does not answer.${u}`)}let l=await r.json().catch(()=>{});if(r.ok&&(l!==void 0||r.status===204))return l;[401,403].includes(r.status)&&t!=="session"&&ho.dispatchEvent(new Event(
"refused"));let i=l?.detail??l?.message??`The answer (${r.status}) is not one of pogod's.`;throw new Nn(r.status,i,l?.count)}var _r="";function Il(){try{return localStorage.getItem(Fl)??_r}catch{return _r}}
function Wl(e){_r="";try{e?localStorage.setItem(Fl,e):localStorage.removeItem(Fl)}catch{_r=e}}async function Hl(){let e=Il();try{ze=await kn("session")}catch(t){if(ot(t).status!==401||!e)throw t;Il()===
e&&Wl(""),ze=await kn("session")}return ze}async function oc(e){let t=await Me("POST","session",e);Wl(t.secret)}async function sc(){try{await Me("DELETE","session")}finally{Wl("")}}function C(e,t={}){return $e(`#/${e}`,t)}function ft({queue:e,id:t}){return C("job",{queue:e,id:t})}function Bl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function _e(e){let{view:t,params:n}=Bl();return C(t,{...n,...e})}function Jo(e){location.hash=e}function $o(e){location.replace(e)}function rc(){let[e,t]=U(Bl);return Tt(
()=>{let n=()=>t(Bl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Ps(e){let t;return()=>t??=e()}var Sm=Ps(()=>new Intl.NumberFormat("en")),Tm=Ps(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),lc=Ps(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Mm=Ps(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Pm=Ps(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),xe="\u2013",N=e=>Sm().format(e),An=e=>Tm().format(e);function yt(e){return e===null?xe:e>0&&e<.01?"<0.01":e>=100?N(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function Q(e,t,n=`${t}s`){return`${N(e)} ${e===1?t:n}`}function Ut(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${yt(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Os(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Pe(e){return e===null?xe:e<.001?"<1 ms":e<.9995?`${yt(Math.round(e*1e4)/10)} ms`:e<59.95?`${yt(Math.round(e*10)/
10)} s`:lt(Math.round(e))}function lt(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,l)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${l}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var zl=0;function ac(e){let t=Date.parse(e)-Date.now();Math.abs(t-zl)>3e3&&(zl=t)}var un=()=>(Date.now()+zl)/1e3,Z=e=>Date.parse(e)/
1e3,At=e=>lt(un()-Z(e));function yr(e){let t=un()-Z(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${lt(t).split(" ",2).join(" ")} ago`:`in ${lt(t>-60?-t:Math.floor(-t/60)*60)}`}var vr=()=>lc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Ke=e=>lc().format(e*1e3),Cs=e=>Mm().format(e*1e3),ic=e=>Pm().format(e*1e3);function fe(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function fn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function cc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var Rn={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var Om=1e4,Cm=350,Vl=!1,Ul=0,Es=()=>history.state??{};function kr(e){history.replaceState({...Es(),...e},"")}function uc(e,t){let n=he(null),o=he(t);return je(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Es().top===void 0?void 0:Em(Es())),[e]),n}function Em({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
l),s=setTimeout(r,Om);function r(){Vl=!1,clearTimeout(s),o.disconnect(),n.abort()}function l(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&r()}Vl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Nm({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&kr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Am(){clearTimeout(Ul),Vl||(Ul=setTimeout(()=>kr({top:scrollY,link:void 0}),
Cm))}history.scrollRestoration="manual";addEventListener("click",Nm);addEventListener("scroll",Am,{passive:!0});addEventListener("popstate",()=>clearTimeout(Ul));var Oe=2e3,Re=5e3,tt=15e3;function Gl(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(i||!document.hidden)&&await e(u,i),u.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),l=()=>document.hidden||s(!1);return ho.addEventListener("change",r),document.addEventListener("visibilitychange",l),s(!0),()=>{clearTimeout(o),n.abort(),ho.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",l)}}var Rm=0;function Jl(e){je(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Rm+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function B(e,t){let[n,o]=U({});return Jl(e!==""&&n.path!==e),je(()=>{if(e)return Gl(async s=>{try{let r=await kn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let l=ot(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:l}))}},t)},[e,t]),e?n:{}}function fc(){let[,e]=U(0);je(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Qo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var mc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var l=t[r++],i=t[r]?(t[0]|=l?1:2,n[t[r++]]):t[++r];l===3?o[0]=i:l===4?o[1]=Object.assign(o[1]||{},i):l===5?(o[1]=o[1]||{})[t[++r]]=i:l===
6?o[1][t[++r]]+=i+"":l?(s=e.apply(i,mc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},dc=new Map;function pc(e){var t=dc.get(this);return t||(t=new Map,dc.set(this,t)),
(t=mc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,l="",i="",u=[0],f=function(m){r===1&&(m||(l=l.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,m,l):r===3&&(m||l)?(u.push(3,m,l),r=2):r===2&&l===
"..."&&m?u.push(4,m,0):r===2&&l&&!m?u.push(5,0,!0,l):r>=5&&((l||!m&&r===5)&&(u.push(r,0,l,s),r=6),m&&(u.push(r,m,0,s),r=6)),l=""},p=0;p<n.length;p++){p&&(r===1&&f(),f(p));for(var $=0;$<n[p].length;$++)
o=n[p][$],r===1?o==="<"?(f(),u=[u],r=3):l+=o:r===4?l==="--"&&o===">"?(r=1,l=""):l=o+l[0]:i?o===i?i="":l+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=l,l=""):o==="/"&&(r<5||n[p][$+1]===
">")?(f(),r===3&&(u=u[0]),r=u,(u=u[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):l+=o),r===3&&l==="!--"&&(r=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var a=pc.bind(Nl);var Lm={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Ft({name:e}){return a`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Lm[e]} /></svg>`}var xr=()=>{},hc=()=>{};function go(e){hc({content:e})}function Ql(e){xr(e)}function $c(){let[e,t]=U(void 0),[n,o]=U(void 0),s=he(null);[xr,hc]=[t,o],Tt(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return je(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),a`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&a`<div class="message ${e.bad?"bad":""}">
				<${Ft} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&a`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Ft} name="close" />
				</button>
			</div>`}
		</div>`}function at({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[l,i]=U(!1);if(!Ze())return null;async function u(){if(!l){i(!0);try{xr(await n())}catch(p){xr({text:fe(ot(p).message),bad:!0})}i(
!1),Go()}}let f=p=>a`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${p}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(p(),u())}>${e}</button>
		</div>`;return a`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${l} onClick=${o?()=>go(f):u}>
		${r??e}
	</button>`}function Ns({kind:e,name:t,paused:n,style:o}){return a`<${at} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Me("POST",ce(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Tt(()=>{document.title=`${e} \xB7 ${ze.application?.name??"pogod"}`},[e]),a`<header class="heading">
		<div class="title">
			${t&&a`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function j({title:e,aside:t,children:n}){return a`<section class="card">
		${e&&a`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function we({label:e,value:t,note:n,href:o,tone:s}){return a`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function Ae({tone:e="calm",children:t}){return a`<span class="badge ${e}">${t}</span>`}function oe({title:e,children:t}){return a`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function re({
tone:e,children:t}){return a`<div class="callout ${e}"><${Ft} name=${e} /><div>${t}</div></div>`}function ae({of:e}){return e.problem?a`<${re} tone="bad">${fe(e.problem.message)}<//>`:a`<div class="loading"></div>`}
function ye({at:e}){return e?a`<time datetime=${e} title=${Ke(Z(e))}>${yr(e)}</time>`:xe}function jt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return a`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function gc({tags:e}){return e.map(t=>a`<a class="tag" href=${C("jobs",{tag:t})}>${t}</a>`)}function Ln({n:e,href:t,label:n,tone:o}){return e===0?a`<span class="faint">0</span>`:
a`<a class="count ${o??""}" href=${t} aria-label="${N(e)} ${n}">${N(e)}</a>`}function dn({rows:e}){let t=e.filter(([,n])=>n||n===0);return a`<dl class="facts">${t.map(([n,o])=>a`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Sr({label:e,children:t}){return a`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Qn({label:e,options:t,param:n,value:o}){return a`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>a`
			<a href=${_e({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Mt({label:e,param:t="match",value:n=""}){let[o,s]=U(n),r=he(0);Tt(()=>s(i=>i.trim()===n?i:n),[n]),Tt(()=>()=>clearTimeout(r.current),[]);function l({currentTarget:{value:i}}){s(i),clearTimeout(
r.current),r.current=setTimeout(()=>$o(_e({[t]:i.trim(),from:""})),150)}return a`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${l} />`}function Ko(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function bo(e){try{return e(localStorage)??null}catch{return null}}var Yl=new URL("icon.svg",import.meta.url).href;function bc({entry:e,overview:t,away:n,onSignOut:o}){let s=he(null);je(()=>{let p=s.current?.querySelector("[aria-current]");s.current?.scrollTo((p?.offsetLeft??
0)-100,0)},[e]);let r=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedule\
s","Schedules",t?.schedules.failing_total,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:l}=ze,i=r.filter(([
p])=>p!=="batches"||ze.batches),u=ze.name==="anyone"?t?.node.mode:ze.name,f=()=>sc().then(o,o);return a`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${C("")}>
			<img src=${Yl} alt="" width="24" height="24" />
			<span>${l?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${i.map(([p,$,m,b])=>a`<li>
				<a href=${C(p)} aria-current=${p===e?"page":void 0}>
					<${Ft} name=${p||"overview"} />
					${$}
					${!!m&&a`<span class="wrong">${An(m)}<span class="unseen"> ${b}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&a`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${ze.role==="read"&&" \xB7 read only"}</p>
				${l&&/^https?:/.test(l.url)&&a`
					<p><a href=${l.url}>To the application</a></p>
				`}
			</div>
			${ze.session&&a`<button class="link" onClick=${f}>Sign out</button>`}
			<${qm} />
		</div>
	</nav>`}var Kl="pogod theme",Zl=matchMedia("(prefers-color-scheme: dark)");function _c(e){document.documentElement.dataset.theme=e??(Zl.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var wc=()=>_c(
bo(e=>e.getItem(Kl)));Zl.addEventListener("change",wc);wc();function qm(){let[,e]=U(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Zl.matches;bo(s=>o?
s.removeItem(Kl):s.setItem(Kl,t)),_c(t),e(t)}return a`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Ft} name="theme" />
	</button>`}function Ie({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter($=>$!==!1),l=he(null),i=he(new Map),u=$=>i.current.get(o($))??i.current.size,f=Qo(l.current)?[...n].sort(($,m)=>u($)-u(m)):n;i.current=
new Map(f.map(($,m)=>[o($),m]));let p=r.map($=>a`
		<th scope="col" class=${$.style} aria-sort=${$.order&&$.order===s?"descending":void 0}>
			${$.order?a`<a href=${_e({order:$.order})}>${$.title}</a>`:a`<span>${$.title}</span>`}
		</th>
	`);return a`<table aria-label=${e}>
		<thead>
			<tr>${p}</tr>
		</thead>
		<tbody ref=${l}>
			${f.map($=>a`<tr key=${o($)}>
				${r.map(m=>a`<td class=${m.style}>${m.cell($)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var st=50;function xn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Sn({from:e,total:t}){if(t<=st&&e===0)return null;let n=Math.min(e+st,t);return a`<footer>
		<span>${N(Math.min(e+1,n))} to ${N(n)} of ${N(t)}</span>
		<div class="actions">
			${e>0&&a`
				<a class="button" href=${_e({from:Math.max(e-st,0)||""})}>Previous</a>
			`}
			${n<t&&a`<a class="button" href=${_e({from:n})}>Next</a>`}
		</div>
	</footer>`}function yc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Dm({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await Me("POST",ce("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&a`
		<${at} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function vc({params:e}){let t=B(ze.batches?$e("batches",{match:e.match,cursor:e.from}):"",Re),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:l=>a`<div class="with-badge">
				<a class="row" href=${C("jobs",{tag:l.tag})}>${l.name||l.id}</a>
				<${Ae} tone=${yc(l)[1]}>${yc(l)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:l=>a`<progress aria-label="${l.progress}% done" max="100" value=${l.progress}></progress>`},{title:"Done",style:"number w8",cell:l=>`${N(l.total-l.
pending)} of ${N(l.total)}`},{title:"Failed",style:"number w5",cell:l=>a`<${Ln} n=${l.failed} tone="bad" label="failed"
				href=${C("jobs",{state:"failed",tag:l.tag})} />`},{title:"Created",style:"number w8 small muted",cell:l=>a`<${ye} at=${l.created_at} />`},Ze()&&{title:"Actions",style:"buttons w7 small",cell:l=>a`<${Dm} batch=${l} />`}];
if(!ze.batches)return a`<${de} title="Batches" />
			<${j}>
				<${oe} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return a`<${de} title="Batches"><${Mt} label="Find a batch" value=${e.match} /><//>
		<${j}>
			${!n&&a`<${ae} of=${t} />`}
			${n?.length===0&&a`<${oe} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&a`
				<${Ie} label="Batches" columns=${s} rows=${n}
					id=${l=>l.id} />
			`}
			${(o||e.from)&&a`<footer>
				<span></span>
				<div class="actions">
					${e.from&&a`<a class="button" href=${_e({from:""})}>Newest</a>`}
					${o&&a`<a class="button" href=${_e({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Fm=[{title:"Channel",cell:({name:e})=>a`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?a`<span class="faint">${xe}</span>`:
N(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>N(e)}];function kc({params:e}){let t=B("apps",Re),n=t.data?.apps??[],o=n.find(({id:p})=>p===e.app)??n.at(0),s=B(o?$e(ce("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Re),{channels:r,total:l=0,unanswered:i=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&a`
		<${j} title=${o.id} aside="${Q(o.connections,"connection")} · ${Q(o.channels,"channel")}">
			${!r&&a`<${ae} of=${s} />`}
			${r?.length===0&&a`<${oe} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&a`
				<${Ie} label="Channels" columns=${Fm} rows=${r}
					id=${p=>p.name} />
				${l>r.length&&a`<footer>
					The largest ${r.length} of ${N(l)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return a`<${de} title="Channels">
			${o&&a`<${Mt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&a`
				<${Qn} label="App" param="app" value=${o?.id} options=${n.map(({id:p})=>[p,p])} />
			`}
		<//>
		${!t.data&&a`<${ae} of=${t} />`}
		${t.data&&!o&&a`<${j}>
			<${oe} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&a`<${re} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var As=e=>e.name||e.id;function Yo(){let{data:e}=B("nodes",tt*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function xc(){let e=B("nodes",Oe),t=e.data?.nodes;return a`<${de} title="Cluster" />
		${t?a`
			<${jm} nodes=${t} />
			<div class="nodes">${t.map(n=>a`<${Wm} key=${n.id} node=${n} />`)}</div>
		`:a`<${ae} of=${e} />`}`}function jm({nodes:e}){let t=e.filter(l=>l.voter),n=e.filter(l=>!l.up).map(As),o=t.filter(l=>l.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return a`<${re} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(l=>l.leader))return a`<${re} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let r=o?`${Q(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return a`<${re} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Xl=(e,t)=>a`<span class=${e?"bad":""}>${t}</span>`;function Im(e){return e===null?xe:Xl(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Pe(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Wm({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=a`<${Ae} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,l=[["Last heard",!n&&a`<${ye} at=${e.
last_heard_at} />`],["Lag",e.lag?Q(e.lag,"entry","entries"):"none"],["Clock",n&&Im(e.clock_offset_ms)],["Round trip",n&&!e.self&&Pe(e.round_trip_ms/1e3)],["Free disk",r&&Xl(r.low_space,Ut(r.disk_free_bytes))],
["Data and log",r&&`${Ut(r.file_bytes)} and ${Ut(r.log_bytes)}`],["A sync takes",r&&Xl(r.slow,r.sync_median_ms?Pe(r.sync_median_ms/1e3):xe)],["Sockets",t?.hub&&N(t.hub.connections)],["Up for",t&&At(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",a`<code>${e.id}</code>`]];return a`<${j} title=${a`${As(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>a`<${re} tone="warn">${fe(i)}<//>`)}
		${n&&e.error&&a`<${re} tone="warn">${fe(e.error)}<//>`}
		<${dn} rows=${l} />
	<//>`}function Sc(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new ea(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Hm=new TextDecoder(
"utf-8",{ignoreBOM:!0}),ea=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#l(
t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#l(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#l(t){let n=this.#a();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#a();this.#s(t);let s=this.#r(o);return this.#s(n),s}#a(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Hm.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Tc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Bm=new RegExp(Tc,
"i"),zm=new RegExp(`(?:${Tc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Tr="\u2022\u2022\u2022\u2022\u2022\u2022",Rs=e=>Bm.test(e);function Mr(e){
let t=zm.exec(e);return t?e.slice(0,t.index+t[0].length)+Tr:e}function Ls(e){return Pc(e)??Sc(e)??{kind:"string",text:e}}function Mc(e){return Pc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}function wo(e){
return e.kind==="string"?Ls(e.text):e}function Pc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.
source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function _o(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Zo({
payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var Vm=new RegExp("^(?:job|connection|queue|delay|afterCommit|midd\
leware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),Oc='{"messenger":1,';function Um(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(Oc.length))?.[0],n=Ls(`{${t??""}\
}`),[o,s]=[_o(n,"php"),_o(n,"body")];return(o?_o(wo(o),"message"):s&&wo(s))??{kind:"string",text:""}}function Pr(e){let t=e.startsWith(Oc)?Um(e):Ls(e);if(!t.members)return Mr(t.text.slice(0,400)).slice(
0,200);let n=_o(_o(t,"data"),"command"),s=(n?(wo(n).members??[]).filter(([r])=>!Vm.test(r)):t.members).filter(([,r])=>r.text!=="null");return Cc(s,0).slice(0,200)}function Cc(e,t){return e.slice(0,8).
map(([o,s])=>Rs(o)?`${o}: ${Tr}`:/^\d+$/.test(o)?ta(wo(s),t):`${o}: ${ta(wo(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function ta(e,t){let n=l=>l.slice(l.lastIndexOf("\\")+1);if(!e.members)return Mr(
e.text.slice(0,400)).slice(0,80);let[o,s]=[_o(e,"class"),_o(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${ta(s,t)}`;if(e.text)return n(e.text);let r=t<2?Cc(e.members,t+1):
"\u2026";return e.kind==="list"?`[${r}]`:`{${r}}`}var Gm=10*365*86400;function Or({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&Z(t)-Z(n)>=Gm}function na(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Ec(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${N(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var qs=e=>e.ended_at??e.started_at??"";function Nc(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of e.toSorted((s,r)=>Z(qs(s))-Z(qs(r)))){let s=Z(qs(o)),r=t.findIndex(l=>o.ended_at?l>=s:l>s);n[r<0?t.length:r].push(o)}return n}function It({title:e,at:t,tone:n="calm",children:o}){return a`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&a`<span class="muted">${Ke(Z(t))} · <${ye} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Cr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?a`by the job <a href=${ft(e)}>${n?a`<${jt} name=${n} />`:e.id}</a>`:t==="schedule"?a`by the schedule <a href=${C(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":a`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Xo=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],es=(e="")=>e.startsWith("offer/"),Ds="A remote worker hears of it only at its next touch or step, and may finish its job first.";function Er({job:{queue:e,
id:t},worker:n,inRow:o}){let s=async()=>(await Me("POST",ce("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=a`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. A worker that still lives is not stopped, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return a`<${at} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,r,"Cancel"]} />`}var Ac=100,Jm=600;function ts({value:e,depth:t=0}){let[n,o]=U(Ac),{members:s}=e;if(!s)return a`<${Rc} value=${e} />`;let r=t<4&&s.length<=24,l=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Ac);return a`<ul>
		${s.slice(0,n).map(([u,f])=>a`
			<${Qm} name=${u} value=${f} depth=${t} open=${r&&u!==l} />
		`)}
		${s.length>n&&a`<li>
			<button class="link" onClick=${i}>${N(s.length-n)} more</button>
		</li>`}
		${s.length===0&&a`<li class="muted">empty</li>`}
	</ul>`}function Qm({name:e,value:t,depth:n,open:o}){let s=wt(()=>wo(t),[t]),[r,l]=U(o&&(n<2||(s.members?.length??0)<=8)),[i,u]=U(!1),f=a`<bdi class="name">${e}</bdi>`;if(Rs(e)&&!i&&s.text!=="null")return a`<li>
			${f} ${Tr} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return a`<li>${f} <${Rc} value=${s} revealed=${i} /></li>`;let p=Q(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?a`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:a`<li>
		<details open=${r} onToggle=${m=>l(m.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||p}</span></summary>
			${r&&a`<${ts} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Rc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=U(!1),r=t.slice(0,Jm),l=o?t:n?r:Mr(r);return a`<bdi class=${e}>${l||'""'}</bdi>
		${l!==t&&a`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Lc=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Fs=e=>Lc.get(e)?.label??e,Nr=e=>/concurrency|rate/.test(e)?`${Fs(e)} limit`:Fs(e),Kn=e=>Lc.get(e)?.cause??(e||
"a free process");function Yn({label:e,of:t,style:n,...o}){return Ze()?a`<button class=${n} aria-label="${e} ${t}" onClick=${()=>go(r=>a`<${Km} ...${o} close=${r} />`)}>${e}</button>`:null}function Km({title:e,verb:t,act:n,
children:o,close:s}){let[r,l]=U(!1),[i,u]=U("");async function f(p){if(p.preventDefault(),r)return;let $=p.target,m=Object.fromEntries([...new FormData($)].map(([b,y])=>[b,String(y).trim()]));l(!0);try{
let b=await n(m);Ql(typeof b=="string"?{text:b}:b),$.isConnected&&s()}catch(b){let y=fe(ot(b).message);$.isConnected?u(y):Ql({text:y,bad:!0})}l(!1),Go()}return a`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&a`<div role="alert"><${re} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function qn({label:e,children:t}){return a`<label class="field"><span>${e}</span>${t}</label>`}var Ym=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function js(){let[e,t]=U("900");return a`<${qn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Ym.map(o=>a`<option value=${o}>${lt(o)}</option>`)}
		</select>
	<//>`}function qc({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function oa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function l({name:i,
value:u}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,p=await Me("POST",ce("queues",t,"signals"),Zm(e,f,u));return p.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
p.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return a`<${Yn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${l}>
		<${qn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${qn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Zm(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new Nn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function sa({steps:e,step_count:t=0}){return(e?na(e).length:t)>0}function Dc({job:{id:e,steps:t},retry:n,style:o}){let s=t?a`<bdi>${Ec(na(t))}</bdi>`:"all that it has fini\
shed";return a`<${Yn} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
			act=${r=>n(r.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">It skips ${s}. The step that failed runs again, and then the rest.</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${s}. Jobs that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Fc({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Xm={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Ar({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?a`<${Ae} tone="warn">${n?"Stopped":"Stopping"}<//>`:
es(o)?a`<${Ae} tone="calm">Offered<//>`:a`<${Ae} tone=${Xm[e]}>${Rn[e]}<//>`}function jc({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(ft(await Me("POST",ce("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),l=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It has succeeded, and will do all its work a second time. It also counts agai\
n for a batch or a chain.",i=sa(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return a`<${at} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,l+i,"Cancel"]} />`}
function Rr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:l,awaits:i}=e,u=r==="reserved"&&Xo(e.worker),f=async(T="retry")=>{let z=await Me("POST",ce("queues",s,"failed",o,T));return n?.(
ft(z)),{text:"Retried as a new job.",href:n?void 0:ft(z)}},p=async()=>(await Me("POST",ce("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),$=async()=>(await Me(
"DELETE",ce("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${u?` ${Ds}`:""}`}:(n?.(),{text:"Deleted the job."}),m=t?`job ${o}`:void 0,b=t?"small":"primary",y=r===
"reserved"?"Stop":"Delete",x=u?`It is not tried again. ${Ds}`:"It is interrupted, and not tried again.",M=r==="reserved"?x:"This cannot be undone.",A=sa(e)?a`<${Dc} job=${e} style=${b} retry=${f} />`:
a`<${at} verb="Retry" of=${m} style=${b} act=${f} />`,v=i?.kind==="signal",P=r==="delayed"&&!(v&&t);return a`${r==="failed"&&A}
		${v&&a`<${oa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${b} />`}
		${P&&a`<${at} verb="Run now" of=${m} style=${v?"":b} act=${p}
			ask=${i?Fc(i):void 0} />`}
		${!v&&!t&&qc(e)&&a`<${oa} job=${e} label="Send a signal…" />`}
		${u&&!t&&a`<${Er} job=${e} worker=${u} />`}
		${r!=="completed"&&!l&&a`
			<${at} verb=${y} of=${m} style=${t?"plain":""} act=${$}
					ask=${[`${y} job ${o}?`,M]}>
				${t?a`<${Ft} name="delete" />`:void 0}
			<//>
		`}`}function Ic({job:{queue:e,id:t,worker:n},take:o}){if(es(n))return null;if(Xo(n))return a`<${re} tone="calm">
			A remote worker has this job, so its stack and its output so far are unavailable.
		<//>`;let s=ce("queues",e,"jobs",t);return a`<div class="running">
		<${ep} path="${s}/stack" take=${o} />
		<${sp} path="${s}/output" />
	</div>`}function ep({path:e,take:t}){let[n,o]=U(Number(t)),[s,r]=U({request:0});Tt(()=>{if(n===0)return;let m=new AbortController;return kn(e,m.signal).then(b=>r({request:n,stack:b}),b=>m.signal.aborted||
r({request:n,problem:ot(b).message})),()=>m.abort()},[e,n]);let{stack:l,problem:i}=s,u=s.request!==n,f=i??l?.unavailable,$=a`<button class="small" aria-disabled=${u} onClick=${()=>u||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return a`<${j} title="Where it is now" aside=${$}>
		<div class="inside" aria-live="polite" aria-busy=${u}>
			${s.request===0&&a`<p class="muted">
				${u?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&a`<${re} tone="warn">There is no stack: ${f}.<//>`}
			${l&&!f&&a`<${tp} stack=${l} />`}
		</div>
		${l&&!f&&a`<${np} stack=${l} />`}
	<//>`}var Wc=({file:e})=>e!==""&&!e.includes("/vendor/");function tp({stack:{frames:e,at:t,approximate:n}}){let o=e.find(Wc)??e.find(({file:r})=>r),s=o&&a`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return a`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ye} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function np({stack:{frames:e,cut:t}}){return a`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>a`<li class=${Wc(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&a`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&a`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var op=8;function sp({path:e}){let{data:t,problem:n}=B(e,Oe),o=t?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),s=he(null),r=he(!0);je(()=>{r.current&&s.current?.scrollTo(0,s.current.scrollHeight)},
[o]);let l=()=>{let{scrollHeight:u=0,scrollTop:f=0,clientHeight:p=0}=s.current??{};r.current=u-f-p<op},i=t?t.unavailable&&`No output can be shown: ${t.unavailable}`:n?.message;return a`<${j} title="Output so far"><div class="inside">
		${o?a`<pre ref=${s} onScroll=${l} tabindex="0" role="group"
				aria-label="Output so far">${o}</pre>`:a`<p class="muted">${i?fe(i):t&&"It has printed nothing yet."}</p>`}
	</div><//>`}var Is=5,rp=100,lp=4096;function Hc({name:e}){return a`<bdi class="step-name">${e}</bdi>`}function Ws({awaits:{kind:e,name:t}}){return a`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Hc} name=${t} />`}
function ra({job:e}){return!e.due_at||Or(e)?"without a time-out":a`until ${Ke(Z(e.due_at))} (<${ye} at=${e.due_at} />)`}function Bc({steps:e}){let[t,n]=U(!1),o=l=>l.map(i=>a`<${ap} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*Is,r=e.slice(Is);return a`${o(e.slice(0,Is))}
		${s&&a`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${Q(r.length-Is,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-Is):r)}`}function ap({step:e}){let[t,n]=ip(e),o=a`<span class="muted">${t}</span> <${Hc} name=${e.name} />`;return a`<${It} title=${o} at=${qs(e)} tone="${n} step">
		<p class="muted">${cp(e)}${e.sent_by&&a`, sent <${Cr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&a`<${up} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&a`<${fp} step=${e} />`}
	<//>`}function ip({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function cp({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=Pe(Z(n)-Z(t)),l=!o||Z(n)<Z(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${l}`:s?`timed out after ${r}${l}`:`came after a wait of ${r}`}function up({step:{kind:e,name:t},text:n}){let[o,s]=U(!1),r=e==="signal"?"Va\
lue":"Result",l=n.length>lp||Rs(t),i=wt(()=>l&&!o?void 0:Mc(n),[n,l&&!o]),u=wt(()=>l||!i?.members?Ut(new Blob([n]).size):Pr(n)||"empty",[n,l]);return i&&!l&&!i.members&&n.length<=rp?a`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${ts} value=${i} /></span>
		</p>`:a`<details class="result" onToggle=${p=>s(p.currentTarget.open)}>
		<summary>${r} <bdi>${u}</bdi></summary>
		${o&&a`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${ts} value=${i} />
		</div>`}
	</details>`}function fp({step:{pushed:e,pushed_count:t}}){return a`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>a`<a class="tag" href=${ft(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&a`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&a`<span> and ${N(t-e.length)} more</span>`}
	</p>`}var dp=65536,mp=262144,pp=256;function zc({payload:e,state:t,steps:n=[]}){return e.length>dp?tt*4:n.reduce((s,r)=>s+pp+(r.result?.length??0),0)<=mp?Oe:t==="ready"||t==="reserved"?Re:tt}function Vc({params:{
queue:e="",id:t="",stack:n}}){let[o,s]=U(Oe),r=B(ce("queues",e,"jobs",t),o),l=Yo(),{data:i,problem:u}=r,f=wt(()=>new Blob([i?.payload??""]).size,[i?.payload]);if(i&&zc(i)!==o&&s(zc(i)),!i||u?.status===
404){let M=a`<${j}>
			<${oe} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${C("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return a`<${de} title="Job ${t}" above=${["Jobs",C("jobs")]} />
			${u?.status===404?M:a`<${ae} of=${r} />`}`}let p=C("jobs",{queue:e,state:i.state}),$=[i.stopped?`Jobs of ${e}`:`${Rn[i.state]} in ${e}`,p],m=a`<${Ar} job=${i} />`,b=f>=i.payload_bytes,y=location.hash,
x=M=>{location.hash===y&&$o(M??p)};return a`<${de} title=${i.name||`Job ${i.id}`} above=${$} badge=${m}>
			<${Rr} job=${i} onGone=${x} />
			${i.state==="completed"&&b&&a`<${jc} job=${i} onGone=${x} />`}
		<//>
		${i.id!==t&&a`<${re} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.awaits&&a`<${re} tone="calm"><${Ws} awaits=${i.awaits} /> <${ra} job=${i} />.<//>`}
		${i.state==="reserved"&&a`
			<${Ic} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${j} title="Time line"><${_p} job=${i} nameOf=${l} /><//>
			<div class="stack">
				<${j} title="Details"><${hp} job=${i} /><//>
				<${$p} job=${i} kept=${f} />
			</div>
		</div>`}function hp({job:e}){return a`<${dn} rows=${[["Id",a`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&a`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&a`<a href=${C("name",{name:e.name})}><${jt} name=${e.name} /></a>`],["Queue",a`<a href=${C("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&a`
			<a href=${C("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&a`<div class="tags"><${gc} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Zo(e)?`${e.attempts} of ${Zo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Pe(e.timeout)],["Back-off",e.backoff?.map(Pe).join(", ")],["Expires",e.expires_at&&a`<${ye} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function $p({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=U(!1),r=wt(()=>Ls(e),[e]),l=a`${n<t?`the first ${Ut(n)} of ${Ut(t)}`:Ut(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return a`<${j} title="Payload" aside=${l}>
		${n<t&&a`<${re} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?a`<${Sr} label="Payload">${e}<//>`:a`<div class="tree"><${ts} value=${r} /></div>`}
	<//>`}var gp=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["relea\
sed",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[Uc,bp]=[
-1/0,1/0];function _p({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},l=(p,$)=>[p.id===e.original_id?Uc:Z(p.pushed_at),a`<${vp} key=${p.id} job=${e} of=${p} before=${$} />`],
i=[...la(e.trail_omitted,"earlier job"),...n.flatMap((p,$)=>[l(p,n[$-1]),...kp(p,r)]),l(e,n.at(-1)),...wp(e,r)],u=o.filter(({kind:p,name:$})=>p!==s?.kind||$!==s.name),f=Nc(u,i.map(([p])=>p));return a`<ol class="timeline">
		${f.flatMap((p,$)=>[p[0]&&a`<${Bc} key="${p[0].kind} ${p[0].name}" steps=${p} />`,i[$]?.[1]])}
	</ol>`}function la(e,t){return e>0?[[Uc,a`<${It} title="${Q(e,t)}, not kept" />`]]:[]}function wp(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),l=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),u=la(l,"earlier attempt");for(let[f,p]of n.entries()){let $=n[f-1]?.ended_at??(l?void 0:e.pushed_at),m=p===r?{...p,reason:i?e.reason:p.reason,output:e.output||p.output}:p;u.push(
[Z(p.ended_at),a`
			<${Jc} key="${e.id} ${f}" ...${t} open=${p===r} after=${$} attempt=${m} />
		`])}return o==="failed"&&s&&u.push([Z(s),a`<${It} title="Given up" at=${s} tone="bad">
			${!i&&a`<${Hs} text=${e.reason} open />`}
		<//>`]),[...u,[bp,a`<${yp} job=${e} nameOf=${t.nameOf} />`]]}function yp({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:l,name:i})=>l===o.kind&&i===o.name)?.started_at,r=a`<span class="muted"><${Ws} awaits=${o} /></span>`;
return a`<${It} title=${r} at=${s} tone="accent">
			<p class="muted"><${ra} job=${e} /></p>
		<//>`}return n==="ready"?a`<${It} title="Waits for ${Kn(e.waits_for)}" tone="accent" />`:n==="delayed"?a`<${It} title="Due" at=${e.due_at} tone="accent" />`:es(e.worker)?a`<${It} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&a`
		<${It} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${At(e.reserved_at??e.pushed_at)}, in ${Gc(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&a`<p class="muted">Its lease ends <${ye} at=${e.lease_ends_at} />.</p>`}
		<//>
	`}function Gc(e,t,n){let o=Xo(e);return o?a`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function vp({job:e,of:{id:t,pushed_at:n},before:o}){let s=a`as job <code>${t}</code> `;if(t===e.original_id)
return a`<${It} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Cr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return a`<${It} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function kp(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),l=la(s,"attempt");for(let[i,u]of n.entries())l.push([Z(u.ended_at),a`
			<${Jc} key="${e.id} ${i}" ...${t} open=${!1} attempt=${u}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&l.push([Z(e.ended_at),a`<${It} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&a`<${Hs} text=${o} />`}
		<//>`]),l}function Jc({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?cc(e.output):void 0,{reason:l,output:i}=r?.reason?r:e,[u,f]=gp.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],p=Pe(Z(e.ended_at)-Z(e.started_at)),$=e.outcome==="postponed"&&", and does not count",m=$&&s.find(x=>x.started_at===e.ended_at),b=m?m.kind==="sleep"?"went to sleep":"began to wait":u,y=t&&!s.some(
x=>x.started_at)?Z(e.started_at)-Z(t):0;return a`<${It} title="Attempt ${e.attempt} ${b}" at=${s.length?e.ended_at:e.started_at}
			tone=${f}>
		<p class="muted">
			${y>=1&&`began ${lt(y)} later, `}ran ${p} in ${Gc(e.worker,e.node,o)}${$}
		</p>
		<${Hs} text=${l} open=${n} />
		<${aa} text=${i} open=${n} />
	<//>`}function Hs({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return a`${n&&a`<p class="why">${n}</p>`}
		${s&&a`<details open=${t}>
			<summary>Stack trace</summary>
			<${Sr} label="Stack trace">${s}<//>
		</details>`}`}function aa({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&a`<details open=${t}>
		<summary>Output</summary>
		<${Sr} label="Output">${n}<//>
	</details>`}function Zn(e){let[t,n]=U(!1),o=B(e?$e("jobs/reasons",e):"",t?300:Re);return Tt(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Xn({polled:e,filter:t,most:n=6}){let[o,s]=U(!1),
{reasons:r=[],complete:l=!0,other:i=0}=e.data??{},u=[{title:"Reason",cell:({key:p,label:$})=>a`<a class="row two-lines whole" title=${fn($)}
					href=${C("jobs",{state:"failed",...t,reason:p})}>
				${fn($)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:p=>a`<${ye} at=${p.newest_at} />`},{title:"Jobs",style:"number w6",cell:p=>a`<b class="bad">${N(p.count)}</b>`}],f=r.length>n&&a`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${Q(r.length,"reason")}`}
	</button>`;return a`<${j} title="Failures by reason" aside=${l?f:"Still counting\u2026"}>
		${!e.data&&a`<${ae} of=${e} />`}
		${e.data&&r.length===0&&l&&a`<${oe} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&a`
			<${Ie} label="Failures by reason" columns=${u} rows=${o?r:r.slice(0,n)}
				id=${p=>p.key} />
		`}
		${i>0&&a`<footer>And ${Q(i,"job")} with rarer reasons.</footer>`}
	<//>`}var xp=["reasons","messages","names","queues"],Sp=1e3,Tp=5,Qc=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Kc(e,t){for(let n of xp){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<Sp)&&o.set(s,(o.get(s)??0)+r)}}function Yc({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return fn(n)}function Zc({contents:e,total:t,ofGroup:n}){let o=l=>fn(l)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return a`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${ia} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${ia} title="Names" shares=${e.names} total=${t}
			show=${l=>l||"No name"} />
		<${ia} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function ia({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((l,i)=>i[1]-l[1]).slice(0,Tp),r=s.reduce((l,[,i])=>l-i,n);return a`<h3>${e}</h3>
		<ul>
			${s.map(([l,i])=>a`<li><b>${N(i)}</b> <bdi>${o(l)}</bdi></li>`)}
			${r>0&&a`<li class="muted"><b>${N(r)}</b> <span>more</span></li>`}
		</ul>`}function Lr(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Xc=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(Z(e));function eu(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Xc(e)?Ke(Z(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var Mp=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function tu({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Ke(Z(t))}`,l=()=>go(i=>a`<${Pp} filter=${e} close=${i} />`);return a`<div class="period">
		<div class="choice" role="group" aria-label="${Lr(s)} when">
			${Mp.map(([i,u])=>a`<a href=${_e({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${l}>Other times…</button>
		${n==="reload"&&a`<a href=${_e({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function ca(e=""){if(!Xc(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Pp({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),l=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Jo(_e({since:l("since"),before:l("before")}))}let o=ca(new Date().toISOString());return a`<form onSubmit=${n}>
		<h2 id="question">${Lr(e.state)} when?</h2>
		<${qn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${ca(e.since)} />
		<//>
		<${qn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${ca(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var nu={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},ou={...Object.fromEntries(Object.keys(nu).map(e=>[e,null])),state:Object.keys(Rn),unnamed:["1","true"]};function qr(e,t){return Object.entries(nu).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Lr(e.state)} ${o}`,value:eu(s)};let r=Rn[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function ua(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Bs={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},su={...Bs,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},ru={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},Dr={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},Op={...Dr,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. ${Ds}`},Cp=new Map([["failed",[Bs,Dr]],["delayed",[ru,Dr]],["ready",[Dr]],["reserved",[Op]]]);function lu({filter:e,
reason:t}){return Ze()?Cp.get(e.state)?.map(n=>{let o=()=>go(s=>a`
			<${Np} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return a`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===ru?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Ep(e){let t={matched:0,until:"",contents:Qc(),share:0,done:0,skipped:0},[n,o]=U({phase:"counting",filter:e,...t}),s=he(!1);async function r(){let u=Object.keys(e).some(p=>p!==
"queue"&&p!=="state")?1:"",f=n;try{for(let p="",$=0;p!==null&&!s.current;){let m=await kn($e("jobs/count",{...f.filter,contents:u,cursor:p}));[p,$]=[m.next_cursor,$+m.scanned],m.contents&&Kc(f.contents,
m.contents);let{since:b,before:y}=m;f={...f,filter:{...f.filter,...b&&{since:b},...y&&{before:y}},matched:f.matched+m.count,until:f.until||(m.until??""),share:$/(m.total||1)},o({...f,phase:p===null?"a\
sking":"counting"})}}catch(p){o({...f,phase:"asking",matched:0,problem:ot(p)})}}async function l(u){let f={...n,phase:"acting"},p="";try{for(;p!==null&&!s.current;){o(f);let $={...f.filter,...u.options,
until:f.until,...p&&{cursor:p}},m=await Me("POST",u.path,$);p=m.next_cursor,f={...f,done:f.done+m.count,skipped:f.skipped+(m.skipped??0)}}}catch($){let m=ot($);f={...f,done:f.done+m.count,problem:m}}o(
{...f,phase:"ended",stopped:p!==null}),Go()}let i=()=>void(s.current=!0);return je(()=>(r(),i),[]),{progress:n,act:l,halt:i}}function Np({deed:e,filter:t,reason:n,close:o}){let[s,r]=U(e),{progress:l,act:i,
halt:u}=Ep(t),{phase:f,matched:p,done:$,skipped:m,stopped:b,problem:y}=l,x=Q(p,"job"),M=f==="asking"&&p>0,A={...l.filter,queue:t.queue??"all queues"},v=qr(A,Yc(l.contents)||n),P=he(null);je(()=>void(f===
"acting"&&P.current?.focus()),[f]);let T={counting:"Counting\u2026",asking:p?`${s.verb} ${x}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${x}\u2026`,ended:`${s.done} ${Q($,
"job")}`}[f],z=m?", or had a unique key that is taken":"",R=$<p?`The other ${Q(p-$,"job")} had changed meanwhile${z}.`:"",te={counting:`${x} so far.`,asking:p?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${Q($,"job")} so far. It goes on while this stays open.`,ended:b?`It ended before all ${x} were done.`:R}[f];return a`<h2 id="question" aria-live="polite">${T}</h2>
		<${dn} rows=${v.map(({label:K,value:ne})=>[K,a`<bdi>${ne}</bdi>`])} />
		${M&&l.contents.queues.size>0&&a`
			<${Zc} contents=${l.contents} total=${p} ofGroup=${!!t.reason} />
		`}
		<p>${te}</p>
		${M&&e===Bs&&a`<label class="option">
			<input type="checkbox" checked=${s===su}
				onChange=${()=>r(s===Bs?su:Bs)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&a`<progress aria-label="Counted" value=${l.share}></progress>`}
		${f==="acting"&&a`<progress aria-label=${s.done} value=${($+m)/p}></progress>`}
		${y&&a`<${re} tone="bad">${fe(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?u:o}>
				${f==="acting"?"Stop here":M||f==="counting"?"Cancel":"Close"}
			</button>
			${M&&a`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${x}
			</button>`}
		</div>`}var au=6,fa=100;function iu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=U(!1),r=$e(ce("queues",e,"groups"),{limit:o?fa:au}),l=B(t>0?r:"",Re),{groups:i=[],total:u=0}=l.data??{},f=he(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let p=u>au&&a`<span>${Q(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>fa?`Show ${N(fa)}`:"Show all"}
		</button>`;return a`<${j} title="Largest groups" aside=${p}>
		${t>0&&!l.data?a`<${ae} of=${l} />`:i.length===0&&a`<${oe} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&a`<${Ap} queue=${e} groups=${i} />`}
	<//>`}function Ap({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>a`<div class="with-badge">
					<a class="row" href=${C("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${lt(Z(s)-un())}`:Nr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>a`<${Ln} n=${s} label="ready in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:s})=>a`<${Ln} n=${s} label="running in ${o}"
				href=${C("jobs",{queue:e,group:o,state:"reserved"})} />`},Ze()&&{title:"Actions",style:"buttons w7",cell:o=>a`<${da} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return a`<${Ie} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function da({queue:e,group:t,held:n,style:o}){let s=async()=>(await Me("POST",ce("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?a`<${at} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
a`<${Yn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async l=>(await Me("POST",ce("queues",e,"pause"),{group:t,for:Number(l.for)}),`The group ${t} is held for ${lt(Number(l.for))}\
.`)}
			title=${a`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${js} />
	<//>`}var Rp="uplot",Lp="u-hz",qp="u-vt",Dp="u-title",Fp="u-wrap",jp="u-under",Ip="u-over",Wp="u-axis",ko="u-off",Hp="u-select",Bp="u-cursor-x",zp="u-cursor-y",Vp="u-cursor-pt",Up="u-legend",Gp="u-live",Jp="\
u-inline",Qp="u-series",Kp="u-marker",cu="u-label",Yp="u-value",Vs="width",Us="height";var uu="bottom",ns="left",ma="right",Ca="#000",fu=Ca+"0",pa="mousemove",du="mousedown",ha="mouseup",mu="mouseenter",pu="mouseleave",hu="dblclick",Zp="resize",Xp="scroll",$u="change",Hr="dppxchange",Ea="\
--",cs=typeof window<"u",wa=cs?document:null,ss=cs?window:null,eh=cs?navigator:null,Se,Fr;function ya(){let e=devicePixelRatio;Se!=e&&(Se=e,Fr&&ka($u,Fr,ya),Fr=matchMedia(`(min-resolution: ${Se-.001}d\
ppx) and (max-resolution: ${Se+.001}dppx)`),xo($u,Fr,ya),ss.dispatchEvent(new CustomEvent(Hr)))}function Gt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function va(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ve(e,t,n){e.style[t]=n+"px"}function mn(e,t,n,o){let s=wa.createElement(e);return t!=null&&Gt(s,t),n?.insertBefore(s,o),s}function nn(e,t){return mn("div",e,t)}var gu=new WeakMap;
function Tn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",l=gu.get(e);r!=l&&(e.style.transform=r,gu.set(e,r),t<0||n<0||t>o||n>s?Gt(e,ko):va(e,ko))}var bu=new WeakMap;function _u(e,t,n){let o=t+n,s=bu.
get(e);o!=s&&(bu.set(e,o),e.style.background=t,e.style.borderColor=n)}var wu=new WeakMap;function yu(e,t,n,o){let s=t+""+n,r=wu.get(e);s!=r&&(wu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Na={passive:!0},th={...Na,capture:!0};function xo(e,t,n,o){t.addEventListener(e,n,o?th:Na)}function ka(e,t,n,o){t.removeEventListener(e,n,
Na)}cs&&ya();function pn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Jt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Qu(e){return(n,o,s)=>{let r=-1,l=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){l=i;break}return[r,l]}}var Ku=e=>e!=null,Yu=e=>e!=null&&e>0,Vr=Qu(Ku),nh=Qu(Yu);function oh(e,t,n,o=0,s=!1){let r=s?nh:Vr,l=s?
Yu:Ku;[t,n]=r(e,t,n);let i=e[t],u=e[t];if(t>-1)if(o==1)i=e[t],u=e[n];else if(o==-1)i=e[n],u=e[t];else for(let f=t;f<=n;f++){let p=e[f];l(p)&&(p<i?i=p:p>u&&(u=p))}return[i??Le,u??-Le]}function Ur(e,t,n,o){
let s=xu(e),r=xu(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Dn:Zu,i=s==1?Jt:on,u=r==1?on:Jt,f=i(l(mt(e))),p=u(l(mt(t))),$=rs(n,f),m=rs(n,p);return n==10&&(f<0&&($=qe($,-f)),p<0&&(m=qe(m,-p))),
o||n==2?(e=$*s,t=m*r):(e=nf(e,$),t=Gr(t,m)),[e,t]}function Aa(e,t,n,o){let s=Ur(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ra=.1,vu={mode:3,pad:Ra},Js={pad:0,soft:null,mode:0},sh={min:Js,max:Js};
function Br(e,t,n,o){return Jr(n)?ku(e,t,n):(Js.pad=n,Js.soft=o?0:null,Js.mode=o?3:0,ku(e,t,sh))}function ve(e,t){return e??t}function rh(e,t,n){for(t=ve(t,0),n=ve(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function ku(e,t,n){let o=n.min,s=n.max,r=ve(o.pad,0),l=ve(s.pad,0),i=ve(o.hard,-Le),u=ve(s.hard,Le),f=ve(o.soft,Le),p=ve(s.soft,-Le),$=ve(o.mode,0),m=ve(s.mode,0),b=t-e,y=Dn(b),x=Rt(mt(e),
mt(t)),M=Dn(x),A=mt(M-y);(b<1e-24||A>10)&&(b=0,(e==0||t==0)&&(b=1e-24,$==2&&f!=Le&&(r=0),m==2&&p!=-Le&&(l=0)));let v=b||x||1e3,P=Dn(v),T=rs(10,Jt(P)),z=v*(b==0?e==0?.1:1:r),R=qe(nf(e-z,T/10),24),te=e>=
f&&($==1||$==3&&R<=f||$==2&&R>=f)?f:Le,K=Rt(i,R<te&&e>=te?te:hn(te,R)),ne=v*(b==0?t==0?.1:1:l),G=qe(Gr(t+ne,T/10),24),E=t<=p&&(m==1||m==3&&G>=p||m==2&&G<=p)?p:-Le,le=hn(u,G>E&&t<=E?E:Rt(E,G));return K==
le&&K==0&&(le=100),[K,le]}var lh=new Intl.NumberFormat(cs?eh.language:"en-US"),La=e=>lh.format(e),Qt=Math,Wr=Qt.PI,mt=Qt.abs,Jt=Qt.floor,dt=Qt.round,on=Qt.ceil,hn=Qt.min,Rt=Qt.max,rs=Qt.pow,xu=Qt.sign,
Dn=Qt.log10,Zu=Qt.log2,ah=(e,t=1)=>Qt.sinh(e)*t,$a=(e,t=1)=>Qt.asinh(e/t),Le=1/0;function Su(e){return(Dn((e^e>>31)-(e>>31))|0)+1}function xa(e,t,n){return hn(Rt(e,t),n)}function Xu(e){return typeof e==
"function"}function me(e){return Xu(e)?e:()=>e}var ih=()=>{},ef=e=>e,tf=(e,t)=>t,ch=e=>null,Tu=e=>!0,Mu=(e,t)=>e==t,uh=/\.\d*?(?=9{6,}|0{6,})/gm,So=e=>{if(sf(e)||to.has(e))return e;let t=`${e}`,n=t.match(
uh);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${So(s)}e${r}`}return qe(e,o)};function yo(e,t){return So(qe(So(e/t))*t)}function Gr(e,t){return So(on(
So(e/t))*t)}function nf(e,t){return So(Jt(So(e/t))*t)}function qe(e,t=0){if(sf(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return dt(o)/n}var to=new Map;function of(e){return((""+e).split(".")[1]||
"").length}function Ks(e,t,n,o){let s=[],r=o.map(of);for(let l=t;l<n;l++){let i=mt(l),u=qe(rs(e,l),i);for(let f=0;f<o.length;f++){let p=e==10?+`${o[f]}e${l}`:o[f]*u,$=(l>=0?0:i)+(l>=r[f]?0:r[f]),m=e==
10?p:qe(p,$);s.push(m),to.set(m,$)}}return s}var Qs={},qa=[],ls=[null,null],eo=Array.isArray,sf=Number.isInteger,fh=e=>e===void 0;function Pu(e){return typeof e=="string"}function Jr(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function dh(e){return e!=null&&typeof e=="object"}var mh=Object.getPrototypeOf(Uint8Array),rf="__proto__";function as(e,t=Jr){let n;if(eo(e)){let o=e.
find(s=>s!=null);if(eo(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=as(e[s],t)}else n=e.slice()}else if(e instanceof mh)n=e.slice();else if(t(e)){n={};for(let o in e)o!=rf&&(n[o]=as(e[o],
t))}else n=e;return n}function it(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=rf&&(Jr(e[s])?it(e[s],as(o[s])):e[s]=as(o[s]))}return e}var ph=0,hh=1,$h=2;function gh(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let l=t[o];if(l>r){for(s=l-1;s>=0&&e[s]==null;)e[s--]=null;for(s=l+1;s<n&&e[s]==null;)e[r=s++]=null}}}function bh(e,t){if(yh(e)){let l=e[0].slice();for(let i=1;i<e.length;i++)
l.push(...e[i].slice(1));return vh(l[0])||(l=wh(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],f=u.length;for(let p=0;p<f;p++)n.add(u[p])}let o=[Array.from(n).sort((l,i)=>l-i)],s=o[0].length,
r=new Map;for(let l=0;l<s;l++)r.set(o[0][l],l);for(let l=0;l<e.length;l++){let i=e[l],u=i[0];for(let f=1;f<i.length;f++){let p=i[f],$=Array(s).fill(void 0),m=t?t[l][f]:hh,b=[];for(let y=0;y<p.length;y++){
let x=p[y],M=r.get(u[y]);x===null?m!=ph&&($[M]=x,m==$h&&b.push(M)):$[M]=x}gh($,b,s),o.push($)}}return o}var _h=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function wh(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,l)=>t[r]-t[l]);let s=[];for(let r=0;r<e.length;r++){let l=e[r],i=Array(n);for(let u=0;u<n;u++)i[u]=l[o[u]];s.push(i)}return s}function yh(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function vh(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Rt(1,Jt((s-o+1)/t));for(let l=e[o],i=o+r;i<=s;i+=r){let u=e[i];if(u!=null){if(u<=l)return!1;l=u}}return!0}var lf=[
"January","February","March","April","May","June","July","August","September","October","November","December"],af=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function cf(e){
return e.slice(0,3)}var kh=af.map(cf),xh=lf.map(cf),Sh={MMMM:lf,MMM:xh,WWWW:af,WWW:kh};function zs(e){return(e<10?"0":"")+e}function Th(e){return(e<10?"00":e<100?"0":"")+e}var Mh={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>zs(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>zs(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>zs(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>zs(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>zs(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>Th(e.getMilliseconds())};function Da(e,t){t=t||Sh;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?Mh[s[1]]:s[0]);return r=>{let l="";for(let i=0;i<n.length;i++)l+=typeof n[i]=="string"?n[i]:n[i](r,t);return l}}var Ph=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function Oh(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==Ph?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var uf=e=>e%1==0,zr=[1,2,2.5,5],Ch=Ks(10,-32,0,zr),ff=Ks(10,0,32,zr),Eh=ff.filter(uf),vo=Ch.concat(ff),Fa=`
`,df="{YYYY}",Ou=Fa+df,mf="{M}/{D}",Gs=Fa+mf,jr=Gs+"/{YY}",pf="{aa}",Nh="{h}:{mm}",os=Nh+pf,Cu=Fa+os,Eu=":{ss}",Ce=null;function hf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,l=s*365,u=(e==1?Ks(10,0,3,
zr).filter(uf):Ks(10,-3,0,zr)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),
f=[[l,df,Ce,Ce,Ce,Ce,Ce,Ce,1],[s*28,"{MMM}",Ou,Ce,Ce,Ce,Ce,Ce,1],[s,mf,Ou,Ce,Ce,Ce,Ce,Ce,1],[o,"{h}"+pf,jr,Ce,Gs,Ce,Ce,Ce,1],[n,os,jr,Ce,Gs,Ce,Ce,Ce,1],[t,Eu,jr+" "+os,Ce,Gs+" "+os,Ce,Cu,Ce,1],[e,Eu+"\
.{fff}",jr+" "+os,Ce,Gs+" "+os,Ce,Cu,Ce,1]];function p($){return(m,b,y,x,M,A)=>{let v=[],P=M>=l,T=M>=r&&M<l,z=$(y),R=qe(z*e,3),te=ga(z.getFullYear(),P?0:z.getMonth(),T||P?1:z.getDate()),K=qe(te*e,3);if(T||
P){let ne=T?M/r:0,G=P?M/l:0,E=R==K?R:qe(ga(te.getFullYear()+G,te.getMonth()+ne,1)*e,3),le=new Date(dt(E/e)),I=le.getFullYear(),X=le.getMonth();for(let J=0;E<=x;J++){let pe=ga(I+G*J,X+ne*J,1),V=pe-$(qe(
pe*e,3));E=qe((+pe+V)*e,3),E<=x&&v.push(E)}}else{let ne=M>=s?s:M,G=Jt(y)-Jt(R),E=K+G+Gr(R-K,ne);v.push(E);let le=$(E),I=le.getHours()+le.getMinutes()/n+le.getSeconds()/o,X=M/o,J=m.axes[b]._space,pe=A/
J;for(;E=qe(E+M,e==1?0:3),!(E>x);)if(X>1){let V=Jt(qe(I+X,6))%24,ge=$(E).getHours()-V;ge>1&&(ge=-1),E-=ge*o,I=(I+X)%24;let Ee=v[v.length-1];qe((E-Ee)/M,3)*pe>=.7&&v.push(E)}else v.push(E)}return v}}return[
u,f,p]}var[Ah,Rh,Lh]=hf(1),[qh,Dh,Fh]=hf(.001);Ks(2,-53,53,[1]);function Nu(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Au(e,t){return(n,o,s,r,l)=>{let i=t.
find(y=>l>=y[0])||t[t.length-1],u,f,p,$,m,b;return o.map(y=>{let x=e(y),M=x.getFullYear(),A=x.getMonth(),v=x.getDate(),P=x.getHours(),T=x.getMinutes(),z=x.getSeconds(),R=M!=u&&i[2]||A!=f&&i[3]||v!=p&&
i[4]||P!=$&&i[5]||T!=m&&i[6]||z!=b&&i[7]||i[1];return u=M,f=A,p=v,$=P,m=T,b=z,R(x)})}}function jh(e,t){let n=Da(t);return(o,s,r,l,i)=>s.map(u=>n(e(u)))}function ga(e,t,n){return new Date(e,t,n)}function Ru(e,t){
return t(e)}var Ih="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Lu(e,t){return(n,o,s,r)=>r==null?Ea:t(e(o))}function Wh(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Hh(e,t){return e.series[t].fill(e,t)}var Bh={show:!0,live:!0,isolate:!1,mount:ih,markers:{show:!0,width:2,stroke:Wh,fill:Hh,dash:"solid"},idx:null,idxs:null,values:[]};function zh(e,t){
let n=e.cursor.points,o=nn(),s=n.size(e,t);Ve(o,Vs,s),Ve(o,Us,s);let r=s/-2;Ve(o,"marginLeft",r),Ve(o,"marginTop",r);let l=n.width(e,t,s);return l&&Ve(o,"borderWidth",l),o}function Vh(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Uh(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Gh(e,t){return e.series[t].points.size}var ba=[0,0];function Jh(e,t,n){return ba[0]=t,ba[1]=
n,ba}function Ir(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function _a(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var Qh={show:!0,x:!0,y:!0,lock:!1,move:Jh,points:{one:!1,show:zh,
size:Gh,width:0,stroke:Uh,fill:Vh},bind:{mousedown:Ir,mouseup:Ir,click:Ir,dblclick:Ir,mousemove:_a,mouseleave:_a,mouseenter:_a},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},$f={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},ja=it({},$f,{filter:tf}),gf=it({},ja,{size:10}),bf=it({},$f,{show:!1}),Ia='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',_f="bold "+Ia,wf=1.5,qu={show:!0,scale:"x",stroke:Ca,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:_f,
side:2,grid:ja,ticks:gf,border:bf,font:Ia,lineGap:wf,rotate:0},Kh="Value",Yh="Time",Du={show:!0,scale:"x",auto:!1,sorted:1,min:Le,max:-Le,idxs:[]};function Zh(e,t,n,o,s){return t.map(r=>r==null?"":La(
r))}function Xh(e,t,n,o,s,r,l){let i=[],u=to.get(s)||0;n=l?n:qe(Gr(n,s),u);for(let f=n;f<=o;f=qe(f+s,u))i.push(Object.is(f,-0)?0:f);return i}function Sa(e,t,n,o,s,r,l){let i=[],u=e.scales[e.axes[t].scale].
log,f=u==10?Dn:Zu,p=Jt(f(n));s=rs(u,p),u==10&&(s=vo[pn(s,vo)]);let $=n,m=s*u;u==10&&(m=vo[pn(m,vo)]);do i.push($),$=$+s,u==10&&!to.has($)&&($=qe($,to.get(s))),$>=m&&(s=$,m=s*u,u==10&&(m=vo[pn(m,vo)]));while($<=
o);return i}function e$(e,t,n,o,s,r,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?Sa(e,t,Rt(u,n),o,s):[u],p=o>=0&&n<=0?[0]:[];return(n<-u?Sa(e,t,Rt(u,-o),-n,s):[u]).reverse().map(m=>-m).concat(p,f)}var yf=/./,
t$=/[12357]/,n$=/[125]/,Fu=/1/,Ta=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function o$(e,t,n,o,s){let r=e.axes[n],l=r.scale,i=e.scales[l],u=e.valToPos,f=r.
_space,p=u(10,l),$=u(9,l)-p>=f?yf:u(7,l)-p>=f?t$:u(5,l)-p>=f?n$:Fu;if($==Fu){let m=mt(u(1,l)-p);if(m<f)return Ta(t.slice().reverse(),i.distr,$,on(f/m)).reverse()}return Ta(t,i.distr,$,1)}function s$(e,t,n,o,s){
let r=e.axes[n],l=r.scale,i=r._space,u=e.valToPos,f=mt(u(1,l)-u(2,l));return f<i?Ta(t.slice().reverse(),3,yf,on(i/f)).reverse():t}function r$(e,t,n,o){return o==null?Ea:t==null?"":La(t)}var ju={show:!0,
scale:"y",stroke:Ca,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:_f,side:3,grid:ja,ticks:gf,border:bf,font:Ia,lineGap:wf,rotate:0};function l$(e,t){let n=3+(e||1)*2;return qe(n*t,
3)}function a$(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),l=e.valToPos(s[o[1]],n,!0),i=mt(l-r),u=e.series[t],f=i/(u.points.space*Se);return o[1]-o[0]<=f}var Iu={scale:null,
auto:!0,sorted:0,min:Le,max:-Le},vf=(e,t,n,o,s)=>s,Wu={show:!0,auto:!0,sorted:0,gaps:vf,alpha:1,facets:[it({},Iu,{scale:"x"}),it({},Iu,{scale:"y"})]},Hu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:vf,alpha:1,points:{show:a$,filter:null},values:null,min:Le,max:-Le,idxs:[],path:null,clip:null};function i$(e,t,n,o,s){return n/10}var kf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},c$=it({},kf,{time:!1,ori:1}),Bu={};function xf(e,t){let n=Bu[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,l,i,u,f){for(let p=0;p<
n.plots.length;p++)n.plots[p]!=s&&n.plots[p].pub(o,s,r,l,i,u,f)}},e!=null&&(Bu[e]=n)),n}var is=1,Ma=2;function To(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,l=e.scales,i=e.bbox,u=r[0],
f=o==2?r[1]:r[t],p=o==2?l[s.facets[0].scale]:l[e.series[0].scale],$=o==2?l[s.facets[1].scale]:l[s.scale],m=i.left,b=i.top,y=i.width,x=i.height,M=e.valToPosH,A=e.valToPosV;return p.ori==0?n(s,u,f,p,$,M,
A,m,b,y,x,Kr,us,Zr,Tf,Pf):n(s,u,f,p,$,A,M,b,m,x,y,Yr,fs,Ba,Mf,Of)}function Wa(e,t){let n=0,o=0,s=ve(e.bands,qa);for(let r=0;r<s.length;r++){let l=s[r];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function u$(e,t,n,o,s){let r=e.mode,l=e.series[t],i=r==2?l.facets[1].scale:l.scale,u=e.scales[i];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function Fn(e,t,n,o,s,r){return To(e,t,(l,i,u,f,p,$,m,b,y,x,M)=>{let A=l.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?us:fs,T,z;v==1?(T=n,z=o):(T=o,z=n);let R=A($(i[T],f,x,b)),te=A(m(u[T],p,M,y)),
K=A($(i[z],f,x,b)),ne=A(m(r==1?p.max:p.min,p,M,y)),G=new Path2D(s);return P(G,K,ne),P(G,R,ne),P(G,R,te),G})}function Qr(e,t,n,o,s,r){let l=null;if(e.length>0){l=new Path2D;let i=t==0?Zr:Ba,u=n;for(let $=0;$<
e.length;$++){let m=e[$];if(m[1]>m[0]){let b=m[0]-u;b>0&&i(l,u,o,b,o+r),u=m[1]}}let f=n+s-u,p=10;f>0&&i(l,u,o-p/2,f,o+r+p)}return l}function f$(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Ha(e,t,n,o,s,r,l){let i=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let $=f,m=f;if(s==1)for(;++f<=o&&t[f]===null;)m=f;else for(;--f>=n&&t[f]===null;)m=f;let b=r(e[$]),y=m==
$?b:r(e[m]),x=$-s;b=l<=0&&x>=0&&x<u?r(e[x]):b;let A=m+s;y=l>=0&&A>=0&&A<u?r(e[A]):y,y>=b&&i.push([b,y])}return i}function zu(e){return e==0?ef:e==1?dt:t=>yo(t,e)}function Sf(e){let t=e==0?Kr:Yr,n=e==0?
(s,r,l,i,u,f)=>{s.arcTo(r,l,i,u,f)}:(s,r,l,i,u,f)=>{s.arcTo(l,r,u,i,f)},o=e==0?(s,r,l,i,u)=>{s.rect(r,l,i,u)}:(s,r,l,i,u)=>{s.rect(l,r,u,i)};return(s,r,l,i,u,f=0,p=0)=>{f==0&&p==0?o(s,r,l,i,u):(f=hn(f,
i/2,u/2),p=hn(p,i/2,u/2),t(s,r+f,l),n(s,r+i,l,r+i,l+u,f),n(s,r+i,l+u,r,l+u,p),n(s,r,l+u,r,l,p),n(s,r,l,r+i,l,f),s.closePath())}}var Kr=(e,t,n)=>{e.moveTo(t,n)},Yr=(e,t,n)=>{e.moveTo(n,t)},us=(e,t,n)=>{
e.lineTo(t,n)},fs=(e,t,n)=>{e.lineTo(n,t)},Zr=Sf(0),Ba=Sf(1),Tf=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Mf=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Pf=(e,t,n,o,s,r,l)=>{e.bezierCurveTo(t,n,o,s,r,l)},Of=(e,t,n,o,s,r,l)=>{
e.bezierCurveTo(n,t,s,o,l,r)};function Cf(e){return(t,n,o,s,r)=>To(t,n,(l,i,u,f,p,$,m,b,y,x,M)=>{let{pxRound:A,points:v}=l,P,T;f.ori==0?(P=Kr,T=Tf):(P=Yr,T=Mf);let z=qe(v.width*Se,3),R=(v.size-v.width)/
2*Se,te=qe(R*2,3),K=new Path2D,ne=new Path2D,{left:G,top:E,width:le,height:I}=t.bbox;Zr(ne,G-te,E-te,le+te*2,I+te*2);let X=J=>{if(u[J]!=null){let pe=A($(i[J],f,x,b)),V=A(m(u[J],p,M,y));P(K,pe+R,V),T(K,
pe,V,R,0,Wr*2)}};if(r)r.forEach(X);else for(let J=o;J<=s;J++)X(J);return{stroke:z>0?K:null,fill:K,clip:ne,flags:is|Ma}})}function Ef(e){return(t,n,o,s,r,l)=>{o!=s&&(r!=o&&l!=o&&e(t,n,o),r!=s&&l!=s&&e(
t,n,s),e(t,n,l))}}var d$=Ef(us),m$=Ef(fs);function Nf(e){let t=ve(e?.alignGaps,0);return(n,o,s,r)=>To(n,o,(l,i,u,f,p,$,m,b,y,x,M)=>{[s,r]=Vr(u,s,r);let A=l.pxRound,v=I=>A($(I,f,x,b)),P=I=>A(m(I,p,M,y)),
T,z;f.ori==0?(T=us,z=d$):(T=fs,z=m$);let R=f.dir*(f.ori==0?1:-1),te={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:is},K=te.stroke,ne=!1;if(r-s>=x*4){let I=W=>n.posToVal(W,f.key,!0),
X=null,J=null,pe,V,Lt,Ue=v(i[R==1?s:r]),ge=v(i[s]),Ee=v(i[r]),ie=I(R==1?ge+1:Ee-1);for(let W=R==1?s:r;W>=s&&W<=r;W+=R){let ct=i[W],Ge=(R==1?ct<ie:ct>ie)?Ue:v(ct),Te=u[W];Ge==Ue?Te!=null?(V=Te,X==null?
(T(K,Ge,P(V)),pe=X=J=V):V<X?X=V:V>J&&(J=V)):Te===null&&(ne=!0):(X!=null&&z(K,Ue,P(X),P(J),P(pe),P(V)),Te!=null?(V=Te,T(K,Ge,P(V)),X=J=pe=V):(X=J=null,Te===null&&(ne=!0)),Ue=Ge,ie=I(Ue+R))}X!=null&&X!=
J&&Lt!=Ue&&z(K,Ue,P(X),P(J),P(pe),P(V))}else for(let I=R==1?s:r;I>=s&&I<=r;I+=R){let X=u[I];X===null?ne=!0:X!=null&&T(K,v(i[I]),P(X))}let[E,le]=Wa(n,o);if(l.fill!=null||E!=0){let I=te.fill=new Path2D(
K),X=l.fillTo(n,o,l.min,l.max,E),J=P(X),pe=v(i[s]),V=v(i[r]);R==-1&&([V,pe]=[pe,V]),T(I,V,J),T(I,pe,J)}if(!l.spanGaps){let I=[];ne&&I.push(...Ha(i,u,s,r,R,v,t)),te.gaps=I=l.gaps(n,o,s,r,I),te.clip=Qr(
I,f.ori,b,y,x,M)}return le!=0&&(te.band=le==2?[Fn(n,o,s,r,K,-1),Fn(n,o,s,r,K,1)]:Fn(n,o,s,r,K,le)),te})}function p$(e){let t=ve(e.align,1),n=ve(e.ascDesc,!1),o=ve(e.alignGaps,0),s=ve(e.extend,!1);return(r,l,i,u)=>To(
r,l,(f,p,$,m,b,y,x,M,A,v,P)=>{[i,u]=Vr($,i,u);let T=f.pxRound,{left:z,width:R}=r.bbox,te=ge=>T(y(ge,m,v,M)),K=ge=>T(x(ge,b,P,A)),ne=m.ori==0?us:fs,G={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,
flags:is},E=G.stroke,le=m.dir*(m.ori==0?1:-1),I=K($[le==1?i:u]),X=te(p[le==1?i:u]),J=X,pe=X;s&&t==-1&&(pe=z,ne(E,pe,I)),ne(E,X,I);for(let ge=le==1?i:u;ge>=i&&ge<=u;ge+=le){let Ee=$[ge];if(Ee==null)continue;
let ie=te(p[ge]),W=K(Ee);t==1?ne(E,ie,I):ne(E,J,W),ne(E,ie,W),I=W,J=ie}let V=J;s&&t==1&&(V=z+R,ne(E,V,I));let[Lt,Ue]=Wa(r,l);if(f.fill!=null||Lt!=0){let ge=G.fill=new Path2D(E),Ee=f.fillTo(r,l,f.min,f.
max,Lt),ie=K(Ee);ne(ge,V,ie),ne(ge,pe,ie)}if(!f.spanGaps){let ge=[];ge.push(...Ha(p,$,i,u,le,te,o));let Ee=f.width*Se/2,ie=n||t==1?Ee:-Ee,W=n||t==-1?-Ee:Ee;ge.forEach(ct=>{ct[0]+=ie,ct[1]+=W}),G.gaps=
ge=f.gaps(r,l,i,u,ge),G.clip=Qr(ge,m.ori,M,A,v,P)}return Ue!=0&&(G.band=Ue==2?[Fn(r,l,i,u,E,-1),Fn(r,l,i,u,E,1)]:Fn(r,l,i,u,E,Ue)),G})}function Vu(e,t,n,o,s,r,l=Le){if(e.length>1){let i=null;for(let u=0,
f=1/0;u<e.length;u++)if(t[u]!==void 0){if(i!=null){let p=mt(e[u]-e[i]);p<f&&(f=p,l=mt(n(e[u],o,s,r)-n(e[i],o,s,r)))}i=u}}return l}function h$(e){e=e||Qs;let t=ve(e.size,[.6,Le,1]),n=e.align||0,o=e.gap||
0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=me(s),l=1-t[0],i=ve(t[1],Le),u=ve(t[2],1),f=ve(e.disp,Qs),p=ve(e.each,b=>{}),{fill:$,stroke:m}=f;return(b,y,x,M)=>To(b,y,(A,v,P,T,z,R,te,K,ne,G,E)=>{
let le=A.pxRound,I=n,X=o*Se,J=i*Se,pe=u*Se,V,Lt;T.ori==0?[V,Lt]=r(b,y):[Lt,V]=r(b,y);let Ue=T.dir*(T.ori==0?1:-1),ge=T.ori==0?Zr:Ba,Ee=T.ori==0?p:(D,De,ut,Eo,so,gn,ro)=>{p(D,De,ut,so,Eo,ro,gn)},ie=ve(
b.bands,qa).find(D=>D.series[0]==y),W=ie!=null?ie.dir:0,ct=A.fillTo(b,y,A.min,A.max,W),Pt=le(te(ct,z,E,ne)),Ge,Te,sn,Wt=G,Ye=le(A.width*Se),$n=!1,Pn=null,Kt=null,Hn=null,Po=null;$!=null&&(Ye==0||m!=null)&&
($n=!0,Pn=$.values(b,y,x,M),Kt=new Map,new Set(Pn).forEach(D=>{D!=null&&Kt.set(D,new Path2D)}),Ye>0&&(Hn=m.values(b,y,x,M),Po=new Map,new Set(Hn).forEach(D=>{D!=null&&Po.set(D,new Path2D)})));let{x0:Oo,
size:bs}=f;if(Oo!=null&&bs!=null){I=1,v=Oo.values(b,y,x,M),Oo.unit==2&&(v=v.map(ut=>b.posToVal(K+ut*G,T.key,!0)));let D=bs.values(b,y,x,M);bs.unit==2?Te=D[0]*G:Te=R(D[0],T,G,K)-R(0,T,G,K),Wt=Vu(v,P,R,
T,G,K,Wt),sn=Wt-Te+X}else Wt=Vu(v,P,R,T,G,K,Wt),sn=Wt*l+X,Te=Wt-sn;sn<1&&(sn=0),Ye>=Te/2&&(Ye=0),sn<5&&(le=ef);let Ys=sn>0,no=Wt-sn-(Ys?Ye:0);Te=le(xa(no,pe,J)),Ge=(I==0?Te/2:I==Ue?0:Te)-I*Ue*((I==0?X/
2:0)+(Ys?Ye/2:0));let Ot={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Co=$n?null:new Path2D,On=null;if(ie!=null)On=b.data[ie.series[1]];else{let{y0:D,y1:De}=f;D!=null&&De!=null&&(P=De.
values(b,y,x,M),On=D.values(b,y,x,M))}let oo=V*Te,se=Lt*Te;for(let D=Ue==1?x:M;D>=x&&D<=M;D+=Ue){let De=P[D];if(De==null)continue;if(On!=null){let qt=On[D]??0;if(De-qt==0)continue;Pt=te(qt,z,E,ne)}let ut=T.
distr!=2||f!=null?v[D]:D,Eo=R(ut,T,G,K),so=te(ve(De,ct),z,E,ne),gn=le(Eo-Ge),ro=le(Rt(so,Pt)),Ht=le(hn(so,Pt)),Yt=ro-Ht;if(De!=null){let qt=De<0?se:oo,rn=De<0?oo:se;$n?(Ye>0&&Hn[D]!=null&&ge(Po.get(Hn[D]),
gn,Ht+Jt(Ye/2),Te,Rt(0,Yt-Ye),qt,rn),Pn[D]!=null&&ge(Kt.get(Pn[D]),gn,Ht+Jt(Ye/2),Te,Rt(0,Yt-Ye),qt,rn)):ge(Co,gn,Ht+Jt(Ye/2),Te,Rt(0,Yt-Ye),qt,rn),Ee(b,y,D,gn-Ye/2,Ht,Te+Ye,Yt)}}return Ye>0?Ot.stroke=
$n?Po:Co:$n||(Ot._fill=A.width==0?A._fill:A._stroke??A._fill,Ot.width=0),Ot.fill=$n?Kt:Co,Ot})}function $$(e,t){let n=ve(t?.alignGaps,0);return(o,s,r,l)=>To(o,s,(i,u,f,p,$,m,b,y,x,M,A)=>{[r,l]=Vr(f,r,
l);let v=i.pxRound,P=V=>v(m(V,p,M,y)),T=V=>v(b(V,$,A,x)),z,R,te;p.ori==0?(z=Kr,te=us,R=Pf):(z=Yr,te=fs,R=Of);let K=p.dir*(p.ori==0?1:-1),ne=P(u[K==1?r:l]),G=ne,E=[],le=[];for(let V=K==1?r:l;V>=r&&V<=l;V+=
K)if(f[V]!=null){let Ue=u[V],ge=P(Ue);E.push(G=ge),le.push(T(f[V]))}let I={stroke:e(E,le,z,te,R,v),fill:null,clip:null,band:null,gaps:null,flags:is},X=I.stroke,[J,pe]=Wa(o,s);if(i.fill!=null||J!=0){let V=I.
fill=new Path2D(X),Lt=i.fillTo(o,s,i.min,i.max,J),Ue=T(Lt);te(V,G,Ue),te(V,ne,Ue)}if(!i.spanGaps){let V=[];V.push(...Ha(u,f,r,l,K,P,n)),I.gaps=V=i.gaps(o,s,r,l,V),I.clip=Qr(V,p.ori,y,x,M,A)}return pe!=
0&&(I.band=pe==2?[Fn(o,s,r,l,X,-1),Fn(o,s,r,l,X,1)]:Fn(o,s,r,l,X,pe)),I})}function g$(e){return $$(b$,e)}function b$(e,t,n,o,s,r){let l=e.length;if(l<2)return null;let i=new Path2D;if(n(i,e[0],t[0]),l==
2)o(i,e[1],t[1]);else{let u=Array(l),f=Array(l-1),p=Array(l-1),$=Array(l-1);for(let m=0;m<l-1;m++)p[m]=t[m+1]-t[m],$[m]=e[m+1]-e[m],f[m]=p[m]/$[m];u[0]=f[0];for(let m=1;m<l-1;m++)f[m]===0||f[m-1]===0||
f[m-1]>0!=f[m]>0?u[m]=0:(u[m]=3*($[m-1]+$[m])/((2*$[m]+$[m-1])/f[m-1]+($[m]+2*$[m-1])/f[m]),isFinite(u[m])||(u[m]=0));u[l-1]=f[l-2];for(let m=0;m<l-1;m++)s(i,e[m]+$[m]/3,t[m]+u[m]*$[m]/3,e[m+1]-$[m]/3,
t[m+1]-u[m+1]*$[m]/3,e[m+1],t[m+1])}return i}var Pa=new Set;function Uu(){for(let e of Pa)e.syncRect(!0)}cs&&(xo(Zp,ss,Uu),xo(Xp,ss,Uu,!0),xo(Hr,ss,()=>{vt.pxRatio=Se}));var _$=Nf(),w$=Cf();function Gu(e,t,n,o){
return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,l)=>Oa(r,l,t,n))}function y$(e,t){return e.map((n,o)=>o==0?{}:it({},t,n))}function Oa(e,t,n,o){return it({},t==0?n:o,e)}function Af(e,t,n){
return t==null?ls:[t,n]}var v$=Af;function k$(e,t,n){return t==null?ls:Br(t,n,Ra,!0)}function Rf(e,t,n,o){return t==null?ls:Ur(t,n,e.scales[o].log,!1)}var x$=Rf;function Lf(e,t,n,o){return t==null?ls:
Aa(t,n,e.scales[o].log,!1)}var S$=Lf;function T$(e,t,n,o,s){let r=Rt(Su(e),Su(t)),l=t-e,i=pn(s/o*l,n);do{let u=n[i],f=o*u/l;if(f>=s&&r+(u<5?to.get(u):0)<=17)return[u,f]}while(++i<n.length);return[0,0]}
function Ju(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=dt((n=+s)*Se))+"px"),[e,t,n]}function M$(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=qe(t[2]*Se,1);t[0]=t[0].replace(/[0-9.]+px/,n+"\
px"),t[1]=n})}function vt(e,t,n){let o={mode:ve(e.mode,1)},s=o.mode;function r(c,d,h,g){let _=d.valToPct(c);return g+h*(d.dir==-1?1-_:_)}function l(c,d,h,g){let _=d.valToPct(c);return g+h*(d.dir==-1?_:
1-_)}function i(c,d,h,g){return d.ori==0?r(c,d,h,g):l(c,d,h,g)}o.valToPosH=r,o.valToPosV=l;let u=!1;o.status=0;let f=o.root=nn(Rp);if(e.id!=null&&(f.id=e.id),Gt(f,e.class),e.title){let c=nn(Dp,f);c.textContent=
e.title}let p=mn("canvas"),$=o.ctx=p.getContext("2d"),m=nn(Fp,f);xo("click",m,c=>{c.target===y&&(We!=Ho||Je!=Bo)&&xt.click(o,c)},!0);let b=o.under=nn(jp,m);m.appendChild(p);let y=o.over=nn(Ip,m);e=as(
e);let x=+ve(e.pxAlign,1),M=zu(x);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let A=e.ms||.001,v=o.series=s==1?Gu(e.series||[],Du,Hu,!1):y$(e.series||[null],Wu),P=o.axes=Gu(e.axes||[],qu,
ju,!0),T=o.scales={},z=o.bands=e.bands||[];z.forEach(c=>{c.fill=me(c.fill||null),c.dir=ve(c.dir,-1)});let R=s==2?v[1].facets[0].scale:v[0].scale,te={axes:Zd,series:Gd},K=(e.drawOrder||["axes","series"]).
map(c=>te[c]);function ne(c){let d=c.distr==3?h=>Dn(h>0?h:c.clamp(o,h,c.min,c.max,c.key)):c.distr==4?h=>$a(h,c.asinh):c.distr==100?h=>c.fwd(h):h=>h;return h=>{let g=d(h),{_min:_,_max:w}=c,k=w-_;return(g-
_)/k}}function G(c){let d=T[c];if(d==null){let h=(e.scales||Qs)[c]||Qs;if(h.from!=null){G(h.from);let g=it({},T[h.from],h,{key:c});g.valToPct=ne(g),T[c]=g}else{d=T[c]=it({},c==R?kf:c$,h),d.key=c;let g=d.
time,_=d.range,w=eo(_);if((c!=R||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?vu:{mode:1,hard:_[0],soft:_[0]},max:_[1]==null?vu:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&Jr(_))){let k=_;_=
(S,O,L)=>O==null?ls:Br(O,L,k)}d.range=me(_||(g?v$:c==R?d.distr==3?x$:d.distr==4?S$:Af:d.distr==3?Rf:d.distr==4?Lf:k$)),d.auto=me(w?!1:d.auto),d.clamp=me(d.clamp||i$),d._min=d._max=null,d.valToPct=ne(d)}}}
G("x"),G("y"),s==1&&v.forEach(c=>{G(c.scale)}),P.forEach(c=>{G(c.scale)});for(let c in e.scales)G(c);let E=T[R],le=E.distr,I,X;E.ori==0?(Gt(f,Lp),I=r,X=l):(Gt(f,qp),I=l,X=r);let J={};for(let c in T){let d=T[c];
(d.min!=null||d.max!=null)&&(J[c]={min:d.min,max:d.max},d.min=d.max=null)}let pe=e.tzDate||(c=>new Date(dt(c/A))),V=e.fmtDate||Da,Lt=A==1?Lh(pe):Fh(pe),Ue=Au(pe,Nu(A==1?Rh:Dh,V)),ge=Lu(pe,Ru(Ih,V)),Ee=[],
ie=o.legend=it({},Bh,e.legend),W=o.cursor=it({},Qh,{drag:{y:s==2}},e.cursor),ct=ie.show,Pt=W.show,Ge=ie.markers;ie.idxs=Ee,Ge.width=me(Ge.width),Ge.dash=me(Ge.dash),Ge.stroke=me(Ge.stroke),Ge.fill=me(
Ge.fill);let Te,sn,Wt,Ye=[],$n=[],Pn,Kt=!1,Hn={};if(ie.live){let c=v[1]?v[1].values:null;Kt=c!=null,Pn=Kt?c(o,1,0):{_:0};for(let d in Pn)Hn[d]=Ea}if(ct)if(Te=mn("table",Up,f),Wt=mn("tbody",null,Te),ie.
mount(o,Te),Kt){sn=mn("thead",null,Te,Wt);let c=mn("tr",null,sn);mn("th",null,c);for(var Po in Pn)mn("th",cu,c).textContent=Po}else Gt(Te,Jp),ie.live&&Gt(Te,Gp);let Oo={show:!0},bs={show:!1};function Ys(c,d){
if(d==0&&(Kt||!ie.live||s==2))return ls;let h=[],g=mn("tr",Qp,Wt,Wt.childNodes[d]);Gt(g,c.class),c.show||Gt(g,ko);let _=mn("th",null,g);if(Ge.show){let S=nn(Kp,_);if(d>0){let O=Ge.width(o,d);O&&(S.style.
border=O+"px "+Ge.dash(o,d)+" "+Ge.stroke(o,d)),S.style.background=Ge.fill(o,d)}}let w=nn(cu,_);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.label,d>0&&(Ge.show||(w.style.color=
c.width>0?Ge.stroke(o,d):Ge.fill(o,d)),Ot("click",_,S=>{if(W._lock)return;ao(S);let O=v.indexOf(c);if((S.ctrlKey||S.metaKey)!=ie.isolate){let L=v.some((q,F)=>F>0&&F!=O&&q.show);v.forEach((q,F)=>{F>0&&
_n(F,L?F==O?Oo:bs:Oo,!0,rt.setSeries)})}else _n(O,{show:!c.show},!0,rt.setSeries)},!1),Ao&&Ot(mu,_,S=>{W._lock||(ao(S),_n(v.indexOf(c),Vo,!0,rt.setSeries))},!1));for(var k in Pn){let S=mn("td",Yp,g);S.
textContent="--",h.push(S)}return[g,h]}let no=new Map;function Ot(c,d,h,g=!0){let _=no.get(d)||{},w=W.bind[c](o,d,h,g);w&&(xo(c,d,_[c]=w),no.set(d,_))}function Co(c,d,h){let g=no.get(d)||{};for(let _ in g)
(c==null||_==c)&&(ka(_,d,g[_]),delete g[_]);c==null&&no.delete(d)}let On=0,oo=0,se=0,D=0,De=0,ut=0,Eo=De,so=ut,gn=se,ro=D,Ht=0,Yt=0,qt=0,rn=0;o.bbox={};let sl=!1,Zs=!1,No=!1,lo=!1,Xs=!1,Zt=!1;function rl(c,d,h){
(h||c!=o.width||d!=o.height)&&Xa(c,d),Fo(!1),No=!0,Zs=!0,jo()}function Xa(c,d){o.width=On=se=c,o.height=oo=D=d,De=ut=0,Id(),Wd();let h=o.bbox;Ht=h.left=yo(De*Se,.5),Yt=h.top=yo(ut*Se,.5),qt=h.width=yo(
se*Se,.5),rn=h.height=yo(D*Se,.5)}let Dd=3;function Fd(){let c=!1,d=0;for(;!c;){d++;let h=Kd(d),g=Yd(d);c=d==Dd||h&&g,c||(Xa(o.width,o.height),Zs=!0)}}function jd({width:c,height:d}){rl(c,d)}o.setSize=
jd;function Id(){let c=!1,d=!1,h=!1,g=!1;P.forEach((_,w)=>{if(_.show&&_._show){let{side:k,_size:S}=_,O=k%2,L=_.label!=null?_.labelSize:0,q=S+L;q>0&&(O?(se-=q,k==3?(De+=q,g=!0):h=!0):(D-=q,k==0?(ut+=q,
c=!0):d=!0))}}),io[0]=c,io[1]=h,io[2]=d,io[3]=g,se-=Bn[1]+Bn[3],De+=Bn[3],D-=Bn[2]+Bn[0],ut+=Bn[0]}function Wd(){let c=De+se,d=ut+D,h=De,g=ut;function _(w,k){switch(w){case 1:return c+=k,c-k;case 2:return d+=
k,d-k;case 3:return h-=k,h+k;case 0:return g-=k,g+k}}P.forEach((w,k)=>{if(w.show&&w._show){let S=w.side;w._pos=_(S,w._size),w.label!=null&&(w._lpos=_(S,w.labelSize))}})}if(W.dataIdx==null){let c=W.hover,
d=c.skip=new Set(c.skip??[]);d.add(void 0);let h=c.prox=me(c.prox),g=c.bias??=0;W.dataIdx=(_,w,k,S)=>{if(w==0)return k;let O=k,L=h(_,w,k,S)??Le,q=L>=0&&L<Le,F=E.ori==0?se:D,ee=W.left,ke=t[0],be=t[w];if(d.
has(be[k])){O=null;let ue=null,Y=null,H;if(g==0||g==-1)for(H=k;ue==null&&H-- >0;)d.has(be[H])||(ue=H);if(g==0||g==1)for(H=k;Y==null&&H++<be.length;)d.has(be[H])||(Y=H);if(ue!=null||Y!=null)if(q){let Be=ue==
null?-1/0:I(ke[ue],E,F,0),Xe=Y==null?1/0:I(ke[Y],E,F,0),_t=ee-Be,Ne=Xe-ee;_t<=Ne?_t<=L&&(O=ue):Ne<=L&&(O=Y)}else O=Y==null?ue:ue==null?Y:k-ue<=Y-k?ue:Y}else q&&mt(ee-I(ke[k],E,F,0))>L&&(O=null);return O}}
let ao=c=>{W.event=c};W.idxs=Ee,W._lock=!1;let St=W.points;St.show=me(St.show),St.size=me(St.size),St.stroke=me(St.stroke),St.width=me(St.width),St.fill=me(St.fill);let bn=o.focus=it({},e.focus||{alpha:.3},
W.focus),Ao=bn.prox>=0,Ro=Ao&&St.one,Xt=[],Lo=[],qo=[];function ei(c,d){let h=St.show(o,d);if(h instanceof HTMLElement)return Gt(h,Vp),Gt(h,c.class),Tn(h,-10,-10,se,D),y.insertBefore(h,Xt[d]),h}function ti(c,d){
if(s==1||d>0){let h=s==1&&T[c.scale].time,g=c.value;c.value=h?Pu(g)?Lu(pe,Ru(g,V)):g||ge:g||r$,c.label=c.label||(h?Yh:Kh)}if(Ro||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||_$||ch,c.fillTo=me(
c.fillTo||u$),c.pxAlign=+ve(c.pxAlign,x),c.pxRound=zu(c.pxAlign),c.stroke=me(c.stroke||null),c.fill=me(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let h=l$(Rt(1,c.width),1),g=c.points=it({},
{size:h,width:Rt(1,h*.2),stroke:c.stroke,space:h*2,paths:w$,_stroke:null,_fill:null},c.points);g.show=me(g.show),g.filter=me(g.filter),g.fill=me(g.fill),g.stroke=me(g.stroke),g.paths=me(g.paths),g.pxAlign=
c.pxAlign}if(ct){let h=Ys(c,d);Ye.splice(d,0,h[0]),$n.splice(d,0,h[1]),ie.values.push(null)}if(Pt){Ee.splice(d,0,null);let h=null;Ro?d==0&&(h=ei(c,d)):d>0&&(h=ei(c,d)),Xt.splice(d,0,h),Lo.splice(d,0,0),
qo.splice(d,0,0)}bt("addSeries",d)}function Hd(c,d){d=d??v.length,c=s==1?Oa(c,d,Du,Hu):Oa(c,d,{},Wu),v.splice(d,0,c),ti(v[d],d)}o.addSeries=Hd;function Bd(c){if(v.splice(c,1),ct){ie.values.splice(c,1),
$n.splice(c,1);let d=Ye.splice(c,1)[0];Co(null,d.firstChild),d.remove()}Pt&&(Ee.splice(c,1),Xt.splice(c,1)[0].remove(),Lo.splice(c,1),qo.splice(c,1)),bt("delSeries",c)}o.delSeries=Bd;let io=[!1,!1,!1,
!1];function zd(c,d){if(c._show=c.show,c.show){let h=c.side%2,g=T[c.scale];g==null&&(c.scale=h?v[1].scale:R,g=T[c.scale]);let _=g.time;c.size=me(c.size),c.space=me(c.space),c.rotate=me(c.rotate),eo(c.
incrs)&&c.incrs.forEach(k=>{!to.has(k)&&to.set(k,of(k))}),c.incrs=me(c.incrs||(g.distr==2?Eh:_?A==1?Ah:qh:vo)),c.splits=me(c.splits||(_&&g.distr==1?Lt:g.distr==3?Sa:g.distr==4?e$:Xh)),c.stroke=me(c.stroke),
c.grid.stroke=me(c.grid.stroke),c.ticks.stroke=me(c.ticks.stroke),c.border.stroke=me(c.border.stroke);let w=c.values;c.values=eo(w)&&!eo(w[0])?me(w):_?eo(w)?Au(pe,Nu(w,V)):Pu(w)?jh(pe,w):w||Ue:w||Zh,c.
filter=me(c.filter||(g.distr>=3&&g.log==10?o$:g.distr==3&&g.log==2?s$:tf)),c.font=Ju(c.font),c.labelFont=Ju(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=
null,c._size>0&&(io[d]=!0,c._el=nn(Wp,m))}}function _s(c,d,h,g){let[_,w,k,S]=h,O=d%2,L=0;return O==0&&(S||w)&&(L=d==0&&!_||d==2&&!k?dt(qu.size/3):0),O==1&&(_||k)&&(L=d==1&&!w||d==3&&!S?dt(ju.size/2):0),
L}let ni=o.padding=(e.padding||[_s,_s,_s,_s]).map(c=>me(ve(c,_s))),Bn=o._padding=ni.map((c,d)=>c(o,d,io,0)),kt,pt=null,ht=null,er=s==1?v[0].idxs:null,ln=null,ws=!1;function oi(c,d){if(t=c??[],o.data=o.
_data=t,s==2){kt=0;for(let h=1;h<v.length;h++)kt+=t[h][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),ln=t[0],kt=ln.length;let h=t;if(le==2){h=t.slice();let g=h[0]=Array(kt);for(let _=0;_<kt;_++)
g[_]=_}o._data=t=h}if(Fo(!0),bt("setData"),le==2&&(No=!0),d!==!1){let h=E;h.auto(o,ws)?ll():Vn(R,h.min,h.max),lo=lo||W.left>=0,Zt=!0,jo()}}o.setData=oi;function ll(){ws=!0;let c,d;s==1&&(kt>0?(pt=er[0]=
0,ht=er[1]=kt-1,c=t[0][pt],d=t[0][ht],le==2?(c=pt,d=ht):c==d&&(le==3?[c,d]=Ur(c,c,E.log,!1):le==4?[c,d]=Aa(c,c,E.log,!1):E.time?d=c+dt(86400/A):[c,d]=Br(c,d,Ra,!0))):(pt=er[0]=c=null,ht=er[1]=d=null)),
Vn(R,c,d)}let tr,Do,al,il,cl,ul,fl,dl,ml,Dt;function si(c,d,h,g,_,w){c??=fu,h??=qa,g??="butt",_??=fu,w??="round",c!=tr&&($.strokeStyle=tr=c),_!=Do&&($.fillStyle=Do=_),d!=al&&($.lineWidth=al=d),w!=cl&&
($.lineJoin=cl=w),g!=ul&&($.lineCap=ul=g),h!=il&&$.setLineDash(il=h)}function ri(c,d,h,g){d!=Do&&($.fillStyle=Do=d),c!=fl&&($.font=fl=c),h!=dl&&($.textAlign=dl=h),g!=ml&&($.textBaseline=ml=g)}function pl(c,d,h,g,_=0){
if(g.length>0&&c.auto(o,ws)&&(d==null||d.min==null)){let w=ve(pt,0),k=ve(ht,g.length-1),S=h.min==null?oh(g,w,k,_,c.distr==3):[h.min,h.max];c.min=hn(c.min,h.min=S[0]),c.max=Rt(c.max,h.max=S[1])}}let li={
min:null,max:null};function Vd(){for(let g in T){let _=T[g];J[g]==null&&(_.min==null||J[R]!=null&&_.auto(o,ws))&&(J[g]=li)}for(let g in T){let _=T[g];J[g]==null&&_.from!=null&&J[_.from]!=null&&(J[g]=li)}
J[R]!=null&&Fo(!0);let c={};for(let g in J){let _=J[g];if(_!=null){let w=c[g]=as(T[g],dh);if(_.min!=null)it(w,_);else if(g!=R||s==2)if(kt==0&&w.from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=
k[1]}else w.min=Le,w.max=-Le}}if(kt>0){v.forEach((g,_)=>{if(s==1){let w=g.scale,k=J[w];if(k==null)return;let S=c[w];if(_==0){let O=S.range(o,S.min,S.max,w);S.min=O[0],S.max=O[1],pt=pn(S.min,t[0]),ht=pn(
S.max,t[0]),ht-pt>1&&(t[0][pt]<S.min&&pt++,t[0][ht]>S.max&&ht--),g.min=ln[pt],g.max=ln[ht]}else g.show&&g.auto&&pl(S,k,g,t[_],g.sorted);g.idxs[0]=pt,g.idxs[1]=ht}else if(_>0&&g.show&&g.auto){let[w,k]=g.
facets,S=w.scale,O=k.scale,[L,q]=t[_],F=c[S],ee=c[O];F!=null&&pl(F,J[S],w,L,w.sorted),ee!=null&&pl(ee,J[O],k,q,k.sorted),g.min=k.min,g.max=k.max}});for(let g in c){let _=c[g],w=J[g];if(_.from==null&&(w==
null||w.min==null)){let k=_.range(o,_.min==Le?null:_.min,_.max==-Le?null:_.max,g);_.min=k[0],_.max=k[1]}}}for(let g in c){let _=c[g];if(_.from!=null){let w=c[_.from];if(w.min==null)_.min=_.max=null;else{
let k=_.range(o,w.min,w.max,g);_.min=k[0],_.max=k[1]}}}let d={},h=!1;for(let g in c){let _=c[g],w=T[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let k=w.distr;w._min=k==3?Dn(w.min):k==4?$a(
w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Dn(w.max):k==4?$a(w.max,w.asinh):k==100?w.fwd(w.max):w.max,d[g]=h=!0}}if(h){v.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=
null)});for(let g in d)No=!0,bt("setScale",g);Pt&&W.left>=0&&(lo=Zt=!0)}for(let g in J)J[g]=null}function Ud(c){let d=xa(pt-1,0,kt-1),h=xa(ht+1,0,kt-1);for(;c[d]==null&&d>0;)d--;for(;c[h]==null&&h<kt-
1;)h++;return[d,h]}function Gd(){if(kt>0){let c=v.some(d=>d._focus)&&Dt!=bn.alpha;c&&($.globalAlpha=Dt=bn.alpha),v.forEach((d,h)=>{if(h>0&&d.show&&(ai(h,!1),ai(h,!0),d._paths==null)){let g=Dt;Dt!=d.alpha&&
($.globalAlpha=Dt=d.alpha);let _=s==2?[0,t[h][0].length-1]:Ud(t[h]);d._paths=d.paths(o,h,_[0],_[1]),Dt!=g&&($.globalAlpha=Dt=g)}}),v.forEach((d,h)=>{if(h>0&&d.show){let g=Dt;Dt!=d.alpha&&($.globalAlpha=
Dt=d.alpha),d._paths!=null&&ii(h,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,h,pt,ht,_),k=d.points.filter(o,h,w,_);(w||k)&&(d.points._paths=d.points.paths(o,h,pt,ht,k),ii(h,!0))}Dt!=
g&&($.globalAlpha=Dt=g),bt("drawSeries",h)}}),c&&($.globalAlpha=Dt=1)}}function ai(c,d){let h=d?v[c].points:v[c];h._stroke=h.stroke(o,c),h._fill=h.fill(o,c)}function ii(c,d){let h=d?v[c].points:v[c],{
stroke:g,fill:_,clip:w,flags:k,_stroke:S=h._stroke,_fill:O=h._fill,_width:L=h.width}=h._paths;L=qe(L*Se,3);let q=null,F=L%2/2;d&&O==null&&(O=L>0?"#fff":S);let ee=h.pxAlign==1&&F>0;if(ee&&$.translate(F,
F),!d){let ke=Ht-L/2,be=Yt-L/2,ue=qt+L,Y=rn+L;q=new Path2D,q.rect(ke,be,ue,Y)}d?hl(S,L,h.dash,h.cap,O,g,_,k,w):Jd(c,S,L,h.dash,h.cap,O,g,_,k,q,w),ee&&$.translate(-F,-F)}function Jd(c,d,h,g,_,w,k,S,O,L,q){
let F=!1;O!=0&&z.forEach((ee,ke)=>{if(ee.series[0]==c){let be=v[ee.series[1]],ue=t[ee.series[1]],Y=(be._paths||Qs).band;eo(Y)&&(Y=ee.dir==1?Y[0]:Y[1]);let H,Be=null;be.show&&Y&&rh(ue,pt,ht)?(Be=ee.fill(
o,ke)||w,H=be._paths.clip):Y=null,hl(d,h,g,_,Be,k,S,O,L,q,H,Y),F=!0}}),F||hl(d,h,g,_,w,k,S,O,L,q)}let ci=is|Ma;function hl(c,d,h,g,_,w,k,S,O,L,q,F){si(c,d,h,g,_),(O||L||F)&&($.save(),O&&$.clip(O),L&&$.
clip(L)),F?(S&ci)==ci?($.clip(F),q&&$.clip(q),or(_,k),nr(c,w,d)):S&Ma?(or(_,k),$.clip(F),nr(c,w,d)):S&is&&($.save(),$.clip(F),q&&$.clip(q),or(_,k),$.restore(),nr(c,w,d)):(or(_,k),nr(c,w,d)),(O||L||F)&&
$.restore()}function nr(c,d,h){h>0&&(d instanceof Map?d.forEach((g,_)=>{$.strokeStyle=tr=_,$.stroke(g)}):d!=null&&c&&$.stroke(d))}function or(c,d){d instanceof Map?d.forEach((h,g)=>{$.fillStyle=Do=g,$.
fill(h)}):d!=null&&c&&$.fill(d)}function Qd(c,d,h,g){let _=P[c],w;if(g<=0)w=[0,0];else{let k=_._space=_.space(o,c,d,h,g),S=_._incrs=_.incrs(o,c,d,h,g,k);w=T$(d,h,S,g,k)}return _._found=w}function $l(c,d,h,g,_,w,k,S,O,L){
let q=k%2/2;x==1&&$.translate(q,q),si(S,k,O,L,S),$.beginPath();let F,ee,ke,be,ue=_+(g==0||g==3?-w:w);h==0?(ee=_,be=ue):(F=_,ke=ue);for(let Y=0;Y<c.length;Y++)d[Y]!=null&&(h==0?F=ke=c[Y]:ee=be=c[Y],$.moveTo(
F,ee),$.lineTo(ke,be));$.stroke(),x==1&&$.translate(-q,-q)}function Kd(c){let d=!0;return P.forEach((h,g)=>{if(!h.show)return;let _=T[h.scale];if(_.min==null){h._show&&(d=!1,h._show=!1,Fo(!1));return}else
h._show||(d=!1,h._show=!0,Fo(!1));let w=h.side,k=w%2,{min:S,max:O}=_,[L,q]=Qd(g,S,O,k==0?se:D);if(q==0)return;let F=_.distr==2,ee=h._splits=h.splits(o,g,S,O,L,q,F),ke=_.distr==2?ee.map(H=>ln[H]):ee,be=_.
distr==2?ln[ee[1]]-ln[ee[0]]:L,ue=h._values=h.values(o,h.filter(o,ke,g,q,be),g,q,be);h._rotate=w==2?h.rotate(o,ue,g,q):0;let Y=h._size;h._size=on(h.size(o,ue,g,c)),Y!=null&&h._size!=Y&&(d=!1)}),d}function Yd(c){
let d=!0;return ni.forEach((h,g)=>{let _=h(o,g,io,c);_!=Bn[g]&&(d=!1),Bn[g]=_}),d}function Zd(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let h=d.side,g=h%2,_,w,k=d.stroke(o,
c),S=h==0||h==3?-1:1,[O,L]=d._found;if(d.label!=null){let Et=d.labelGap*S,Vt=dt((d._lpos+Et)*Se);ri(d.labelFont[0],k,"center",h==2?"top":uu),$.save(),g==1?(_=w=0,$.translate(Vt,dt(Yt+rn/2)),$.rotate((h==
3?-Wr:Wr)/2)):(_=dt(Ht+qt/2),w=Vt);let fo=Xu(d.label)?d.label(o,c,O,L):d.label;$.fillText(fo,_,w),$.restore()}if(L==0)continue;let q=T[d.scale],F=g==0?qt:rn,ee=g==0?Ht:Yt,ke=d._splits,be=q.distr==2?ke.
map(Et=>ln[Et]):ke,ue=q.distr==2?ln[ke[1]]-ln[ke[0]]:O,Y=d.ticks,H=d.border,Be=Y.show?Y.size:0,Xe=dt(Be*Se),_t=dt((d.alignTo==2?d._size-Be-d.gap:d.gap)*Se),Ne=d._rotate*-Wr/180,et=M(d._pos*Se),Bt=(Xe+
_t)*S,Ct=et+Bt;w=g==0?Ct:0,_=g==1?Ct:0;let en=d.font[0],an=d.align==1?ns:d.align==2?ma:Ne>0?ns:Ne<0?ma:g==0?"center":h==3?ma:ns,yn=Ne||g==1?"middle":h==2?"top":uu;ri(en,k,an,yn);let zt=d.font[1]*d.lineGap,
tn=ke.map(Et=>M(i(Et,q,F,ee))),cn=d._values;for(let Et=0;Et<cn.length;Et++){let Vt=cn[Et];if(Vt!=null){g==0?_=tn[Et]:w=tn[Et],Vt=""+Vt;let fo=Vt.indexOf(`
`)==-1?[Vt]:Vt.split(/\n/gm);for(let Nt=0;Nt<fo.length;Nt++){let Pi=fo[Nt];Ne?($.save(),$.translate(_,w+Nt*zt),$.rotate(Ne),$.fillText(Pi,0,0),$.restore()):$.fillText(Pi,_,w+Nt*zt)}}}Y.show&&$l(tn,Y.filter(
o,be,c,L,ue),g,h,et,Xe,qe(Y.width*Se,3),Y.stroke(o,c),Y.dash,Y.cap);let vn=d.grid;vn.show&&$l(tn,vn.filter(o,be,c,L,ue),g,g==0?2:1,g==0?Yt:Ht,g==0?rn:qt,qe(vn.width*Se,3),vn.stroke(o,c),vn.dash,vn.cap),
H.show&&$l([et],[1],g==0?1:0,g==0?1:2,g==1?Yt:Ht,g==1?rn:qt,qe(H.width*Se,3),H.stroke(o,c),H.dash,H.cap)}bt("drawAxes")}function Fo(c){v.forEach((d,h)=>{h>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let sr=!1,gl=!1,ys=[];function Xd(){gl=!1;for(let c=0;c<ys.length;c++)bt(...ys[c]);ys.length=0}function jo(){sr||(_h(ui),sr=!0)}function em(c,d=!1){
sr=!0,gl=d,c(o),ui(),d&&ys.length>0&&queueMicrotask(Xd)}o.batch=em;function ui(){if(sl&&(Vd(),sl=!1),No&&(Fd(),No=!1),Zs){if(Ve(b,ns,De),Ve(b,"top",ut),Ve(b,Vs,se),Ve(b,Us,D),Ve(y,ns,De),Ve(y,"top",ut),
Ve(y,Vs,se),Ve(y,Us,D),Ve(m,Vs,On),Ve(m,Us,oo),p.width=dt(On*Se),p.height=dt(oo*Se),P.forEach(({_el:c,_show:d,_size:h,_pos:g,side:_})=>{if(c!=null)if(d){let w=_===3||_===0?h:0,k=_%2==1;Ve(c,k?"left":"\
top",g-w),Ve(c,k?"width":"height",h),Ve(c,k?"top":"left",k?ut:De),Ve(c,k?"height":"width",k?D:se),va(c,ko)}else Gt(c,ko)}),tr=Do=al=cl=ul=fl=dl=ml=il=null,Dt=1,xs(!0),De!=Eo||ut!=so||se!=gn||D!=ro){Fo(
!1);let c=se/gn,d=D/ro;if(Pt&&!lo&&W.left>=0){W.left*=c,W.top*=d,Io&&Tn(Io,dt(W.left),0,se,D),Wo&&Tn(Wo,0,dt(W.top),se,D);for(let h=0;h<Xt.length;h++){let g=Xt[h];g!=null&&(Lo[h]*=c,qo[h]*=d,Tn(g,on(Lo[h]),
on(qo[h]),se,D))}}if(He.show&&!Xs&&He.left>=0&&He.width>0){He.left*=c,He.width*=c,He.top*=d,He.height*=d;for(let h in kl)Ve(zo,h,He[h])}Eo=De,so=ut,gn=se,ro=D}bt("setSize"),Zs=!1}On>0&&oo>0&&($.clearRect(
0,0,p.width,p.height),bt("drawClear"),K.forEach(c=>c()),bt("draw")),He.show&&Xs&&(rr(He),Xs=!1),Pt&&lo&&(uo(null,!0,!1),lo=!1),ie.show&&ie.live&&Zt&&(yl(),Zt=!1),u||(u=!0,o.status=1,bt("ready")),ws=!1,
sr=!1}o.redraw=(c,d)=>{No=d||!1,c!==!1?Vn(R,E.min,E.max):jo()};function bl(c,d){let h=T[c];if(h.from==null){if(kt==0){let g=h.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(kt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==R&&h.distr==2&&kt>0&&(d.min=pn(d.min,t[0]),d.max=pn(d.max,t[0]),d.min==d.max&&d.max++),J[c]=d,sl=!0,jo()}}o.setScale=bl;
let _l,wl,Io,Wo,fi,di,Ho,Bo,mi,pi,We,Je,zn=!1,xt=W.drag,$t=xt.x,gt=xt.y;Pt&&(W.x&&(_l=nn(Bp,y)),W.y&&(wl=nn(zp,y)),E.ori==0?(Io=_l,Wo=wl):(Io=wl,Wo=_l),We=W.left,Je=W.top);let He=o.select=it({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),zo=He.show?nn(Hp,He.over?y:b):null;function rr(c,d){if(He.show){for(let h in c)He[h]=c[h],h in kl&&Ve(zo,h,c[h]);d!==!1&&bt("setSelect")}}o.setSelect=rr;
function tm(c){if(v[c].show)ct&&va(Ye[c],ko);else if(ct&&Gt(Ye[c],ko),Pt){let h=Ro?Xt[0]:Xt[c];h!=null&&Tn(h,-10,-10,se,D)}}function Vn(c,d,h){bl(c,{min:d,max:h})}function _n(c,d,h,g){d.focus!=null&&lm(
c),d.show!=null&&v.forEach((_,w)=>{w>0&&(c==w||c==null)&&(_.show=d.show,tm(w),s==2?(Vn(_.facets[0].scale,null,null),Vn(_.facets[1].scale,null,null)):Vn(_.scale,null,null),jo())}),h!==!1&&bt("setSeries",
c,d),g&&Ss("setSeries",o,c,d)}o.setSeries=_n;function nm(c,d){it(z[c],d)}function om(c,d){c.fill=me(c.fill||null),c.dir=ve(c.dir,-1),d=d??z.length,z.splice(d,0,c)}function sm(c){c==null?z.length=0:z.splice(
c,1)}o.addBand=om,o.setBand=nm,o.delBand=sm;function rm(c,d){v[c].alpha=d,Pt&&Xt[c]!=null&&(Xt[c].style.opacity=d),ct&&Ye[c]&&(Ye[c].style.opacity=d)}let Cn,Un,co,Vo={focus:!0};function lm(c){if(c!=co){
let d=c==null,h=bn.alpha!=1;v.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==c;g._focus=d?null:w,h&&rm(_,w?1:bn.alpha)}}),co=c,h&&jo()}}ct&&Ao&&Ot(pu,Te,c=>{W._lock||(ao(c),co!=null&&_n(null,Vo,!0,rt.
setSeries))});function wn(c,d,h){let g=T[d];h&&(c=c/Se-(g.ori==1?ut:De));let _=se;g.ori==1&&(_=D,c=_-c),g.dir==-1&&(c=_-c);let w=g._min,k=g._max,S=c/_,O=w+(k-w)*S,L=g.distr;return L==3?rs(10,O):L==4?ah(
O,g.asinh):L==100?g.bwd(O):O}function am(c,d){let h=wn(c,R,d);return pn(h,t[0],pt,ht)}o.valToIdx=c=>pn(c,t[0]),o.posToIdx=am,o.posToVal=wn,o.valToPos=(c,d,h)=>T[d].ori==0?r(c,T[d],h?qt:se,h?Ht:0):l(c,
T[d],h?rn:D,h?Yt:0),o.setCursor=(c,d,h)=>{We=c.left,Je=c.top,uo(null,d,h)};function hi(c,d){Ve(zo,ns,He.left=c),Ve(zo,Vs,He.width=d)}function $i(c,d){Ve(zo,"top",He.top=c),Ve(zo,Us,He.height=d)}let vs=E.
ori==0?hi:$i,ks=E.ori==1?hi:$i;function im(){if(ct&&ie.live)for(let c=s==2?1:0;c<v.length;c++){if(c==0&&Kt)continue;let d=ie.values[c],h=0;for(let g in d)$n[c][h++].firstChild.nodeValue=d[g]}}function yl(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach((h,g)=>{Ee[g]=h}):fh(c.idx)||Ee.fill(c.idx),ie.idx=Ee[0]),ct&&ie.live){for(let h=0;h<v.length;h++)(h>0||s==1&&!Kt)&&cm(h,Ee[h]);im()}Zt=!1,d!==!1&&bt("setLegend")}o.
setLegend=yl;function cm(c,d){let h=v[c],g=c==0&&le==2?ln:t[c],_;Kt?_=h.values(o,c,d)??Hn:(_=h.value(o,d==null?null:g[d],c,d),_=_==null?Hn:{_}),ie.values[c]=_}function uo(c,d,h){mi=We,pi=Je,[We,Je]=W.
move(o,We,Je),W.left=We,W.top=Je,Pt&&(Io&&Tn(Io,dt(We),0,se,D),Wo&&Tn(Wo,0,dt(Je),se,D));let g,_=pt>ht;Cn=Le,Un=null;let w=E.ori==0?se:D,k=E.ori==1?se:D;if(We<0||kt==0||_){g=W.idx=null;for(let S=0;S<v.
length;S++){let O=Xt[S];O!=null&&Tn(O,-10,-10,se,D)}Ao&&_n(null,Vo,!0,c==null&&rt.setSeries),ie.live&&(Ee.fill(g),Zt=!0)}else{let S,O,L;s==1&&(S=E.ori==0?We:Je,O=wn(S,R),g=W.idx=pn(O,t[0],pt,ht),L=I(t[0][g],
E,w,0));let q=-10,F=-10,ee=0,ke=0,be=!0,ue="",Y="";for(let H=s==2?1:0;H<v.length;H++){let Be=v[H],Xe=Ee[H],_t=Xe==null?null:s==1?t[H][Xe]:t[H][1][Xe],Ne=W.dataIdx(o,H,g,O),et=Ne==null?null:s==1?t[H][Ne]:
t[H][1][Ne];if(Zt=Zt||et!=_t||Ne!=Xe,Ee[H]=Ne,H>0&&Be.show){let Bt=Ne==null?-10:Ne==g?L:I(s==1?t[0][Ne]:t[H][0][Ne],E,w,0),Ct=et==null?-10:X(et,s==1?T[Be.scale]:T[Be.facets[1].scale],k,0);if(Ao&&et!=null){
let en=E.ori==1?We:Je,an=mt(bn.dist(o,H,Ne,Ct,en));if(an<Cn){let yn=bn.bias;if(yn!=0){let zt=wn(en,Be.scale),tn=et>=0?1:-1,cn=zt>=0?1:-1;cn==tn&&(cn==1?yn==1?et>=zt:et<=zt:yn==1?et<=zt:et>=zt)&&(Cn=an,
Un=H)}else Cn=an,Un=H}}if(Zt||Ro){let en,an;E.ori==0?(en=Bt,an=Ct):(en=Ct,an=Bt);let yn,zt,tn,cn,vn,Et,Vt=!0,fo=St.bbox;if(fo!=null){Vt=!1;let Nt=fo(o,H);tn=Nt.left,cn=Nt.top,yn=Nt.width,zt=Nt.height}else
tn=en,cn=an,yn=zt=St.size(o,H);if(Et=St.fill(o,H),vn=St.stroke(o,H),Ro)H==Un&&Cn<=bn.prox&&(q=tn,F=cn,ee=yn,ke=zt,be=Vt,ue=Et,Y=vn);else{let Nt=Xt[H];Nt!=null&&(Lo[H]=tn,qo[H]=cn,yu(Nt,yn,zt,Vt),_u(Nt,
Et,vn),Tn(Nt,on(tn),on(cn),se,D))}}}}if(Ro){let H=bn.prox,Be=co==null?Cn<=H:Cn>H||Un!=co;if(Zt||Be){let Xe=Xt[0];Xe!=null&&(Lo[0]=q,qo[0]=F,yu(Xe,ee,ke,be),_u(Xe,ue,Y),Tn(Xe,on(q),on(F),se,D))}}}if(He.
show&&zn)if(c!=null){let[S,O]=rt.scales,[L,q]=rt.match,[F,ee]=c.cursor.sync.scales,ke=c.cursor.drag;if($t=ke._x,gt=ke._y,$t||gt){let{left:be,top:ue,width:Y,height:H}=c.select,Be=c.scales[F].ori,Xe=c.posToVal,
_t,Ne,et,Bt,Ct,en=S!=null&&L(S,F),an=O!=null&&q(O,ee);en&&$t?(Be==0?(_t=be,Ne=Y):(_t=ue,Ne=H),et=T[S],Bt=I(Xe(_t,F),et,w,0),Ct=I(Xe(_t+Ne,F),et,w,0),vs(hn(Bt,Ct),mt(Ct-Bt))):vs(0,w),an&&gt?(Be==1?(_t=
be,Ne=Y):(_t=ue,Ne=H),et=T[O],Bt=X(Xe(_t,ee),et,k,0),Ct=X(Xe(_t+Ne,ee),et,k,0),ks(hn(Bt,Ct),mt(Ct-Bt))):ks(0,k)}else xl()}else{let S=mt(mi-fi),O=mt(pi-di);if(E.ori==1){let ee=S;S=O,O=ee}$t=xt.x&&S>=xt.
dist,gt=xt.y&&O>=xt.dist;let L=xt.uni;L!=null?$t&&gt&&($t=S>=L,gt=O>=L,!$t&&!gt&&(O>S?gt=!0:$t=!0)):xt.x&&xt.y&&($t||gt)&&($t=gt=!0);let q,F;$t&&(E.ori==0?(q=Ho,F=We):(q=Bo,F=Je),vs(hn(q,F),mt(F-q)),gt||
ks(0,k)),gt&&(E.ori==1?(q=Ho,F=We):(q=Bo,F=Je),ks(hn(q,F),mt(F-q)),$t||vs(0,w)),!$t&&!gt&&(vs(0,0),ks(0,0))}if(xt._x=$t,xt._y=gt,c==null){if(h){if(Mi!=null){let[S,O]=rt.scales;rt.values[0]=S!=null?wn(
E.ori==0?We:Je,S):null,rt.values[1]=O!=null?wn(E.ori==1?We:Je,O):null}Ss(pa,o,We,Je,se,D,g)}if(Ao){let S=h&&rt.setSeries,O=bn.prox;co==null?Cn<=O&&_n(Un,Vo,!0,S):Cn>O?_n(null,Vo,!0,S):Un!=co&&_n(Un,Vo,
!0,S)}}Zt&&(ie.idx=g,yl()),d!==!1&&bt("setCursor")}let Gn=null;Object.defineProperty(o,"rect",{get(){return Gn==null&&xs(!1),Gn}});function xs(c=!1){c?Gn=null:(Gn=y.getBoundingClientRect(),bt("syncRec\
t",Gn))}function gi(c,d,h,g,_,w,k){W._lock||zn&&c!=null&&c.movementX==0&&c.movementY==0||(vl(c,d,h,g,_,w,k,!1,c!=null),c!=null?uo(null,!0,!0):uo(d,!0,!1))}function vl(c,d,h,g,_,w,k,S,O){if(Gn==null&&xs(
!1),ao(c),c!=null)h=c.clientX-Gn.left,g=c.clientY-Gn.top;else{if(h<0||g<0){We=-10,Je=-10;return}let[L,q]=rt.scales,F=d.cursor.sync,[ee,ke]=F.values,[be,ue]=F.scales,[Y,H]=rt.match,Be=d.axes[0].side%2==
1,Xe=E.ori==0?se:D,_t=E.ori==1?se:D,Ne=Be?w:_,et=Be?_:w,Bt=Be?g:h,Ct=Be?h:g;if(be!=null?h=Y(L,be)?i(ee,T[L],Xe,0):-10:h=Xe*(Bt/Ne),ue!=null?g=H(q,ue)?i(ke,T[q],_t,0):-10:g=_t*(Ct/et),E.ori==1){let en=h;
h=g,g=en}}O&&(d==null||d.cursor.event.type==pa)&&((h<=1||h>=se-1)&&(h=yo(h,se)),(g<=1||g>=D-1)&&(g=yo(g,D))),S?(fi=h,di=g,[Ho,Bo]=W.move(o,h,g)):(We=h,Je=g)}let kl={width:0,height:0,left:0,top:0};function xl(){
rr(kl,!1)}let bi,_i,wi,yi;function vi(c,d,h,g,_,w,k){zn=!0,$t=gt=xt._x=xt._y=!1,vl(c,d,h,g,_,w,k,!0,!1),c!=null&&(Ot(ha,wa,ki,!1),Ss(du,o,Ho,Bo,se,D,null));let{left:S,top:O,width:L,height:q}=He;bi=S,_i=
O,wi=L,yi=q}function ki(c,d,h,g,_,w,k){zn=xt._x=xt._y=!1,vl(c,d,h,g,_,w,k,!1,!0);let{left:S,top:O,width:L,height:q}=He,F=L>0||q>0,ee=bi!=S||_i!=O||wi!=L||yi!=q;if(F&&ee&&rr(He),xt.setScale&&F&&ee){let ke=S,
be=L,ue=O,Y=q;if(E.ori==1&&(ke=O,be=q,ue=S,Y=L),$t&&Vn(R,wn(ke,R),wn(ke+be,R)),gt)for(let H in T){let Be=T[H];H!=R&&Be.from==null&&Be.min!=Le&&Vn(H,wn(ue+Y,H),wn(ue,H))}xl()}else W.lock&&(W._lock=!W._lock,
uo(d,!0,c!=null));c!=null&&(Co(ha,wa),Ss(ha,o,We,Je,se,D,null))}function um(c,d,h,g,_,w,k){if(W._lock)return;ao(c);let S=zn;if(zn){let O=!0,L=!0,q=10,F,ee;E.ori==0?(F=$t,ee=gt):(F=gt,ee=$t),F&&ee&&(O=
We<=q||We>=se-q,L=Je<=q||Je>=D-q),F&&O&&(We=We<Ho?0:se),ee&&L&&(Je=Je<Bo?0:D),uo(null,!0,!0),zn=!1}We=-10,Je=-10,Ee.fill(null),uo(null,!0,!0),S&&(zn=S)}function xi(c,d,h,g,_,w,k){W._lock||(ao(c),ll(),
xl(),c!=null&&Ss(hu,o,We,Je,se,D,null))}function Si(){P.forEach(M$),rl(o.width,o.height,!0)}xo(Hr,ss,Si);let Uo={};Uo.mousedown=vi,Uo.mousemove=gi,Uo.mouseup=ki,Uo.dblclick=xi,Uo.setSeries=(c,d,h,g)=>{
let _=rt.match[2];h=_(o,d,h),h!=-1&&_n(h,g,!0,!1)},Pt&&(Ot(du,y,vi),Ot(pa,y,gi),Ot(mu,y,c=>{ao(c),xs(!1)}),Ot(pu,y,um),Ot(hu,y,xi),Pa.add(o),o.syncRect=xs);let lr=o.hooks=e.hooks||{};function bt(c,d,h){
gl?ys.push([c,d,h]):c in lr&&lr[c].forEach(g=>{g.call(null,o,d,h)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)lr[d]=(lr[d]||[]).concat(c.hooks[d])});let Ti=(c,d,h)=>h,rt=it({key:null,setSeries:!1,
filters:{pub:Tu,sub:Tu},scales:[R,v[1]?v[1].scale:null],match:[Mu,Mu,Ti],values:[null,null]},W.sync);rt.match.length==2&&rt.match.push(Ti),W.sync=rt;let Mi=rt.key,Sl=xf(Mi);function Ss(c,d,h,g,_,w,k){
rt.filters.pub(c,d,h,g,_,w,k)&&Sl.pub(c,d,h,g,_,w,k)}Sl.sub(o);function fm(c,d,h,g,_,w,k){rt.filters.sub(c,d,h,g,_,w,k)&&Uo[c](null,d,h,g,_,w,k)}o.pub=fm;function dm(){Sl.unsub(o),Pa.delete(o),no.clear(),
ka(Hr,ss,Si),f.remove(),Te?.remove(),bt("destroy")}o.destroy=dm;function Tl(){bt("init",e,t),oi(t||e.data,!1),J[R]?bl(R,J[R]):ll(),Xs=He.show&&(He.width>0||He.height>0),lo=Zt=!0,rl(e.width,e.height)}return v.
forEach(ti),P.forEach(zd),n?n instanceof HTMLElement?(n.appendChild(f),Tl()):n(o,Tl):Tl(),o}vt.assign=it;vt.fmtNum=La;vt.rangeNum=Br;vt.rangeLog=Ur;vt.rangeAsinh=Aa;vt.orient=To;vt.pxRatio=Se;vt.join=
bh;vt.fmtDate=Da,vt.tzDate=Oh;vt.sync=xf;{vt.addGap=f$,vt.clipGaps=Qr;let e=vt.paths={points:Cf};e.linear=Nf,e.stepped=p$,e.bars=h$,e.spline=g$}var qf=150,ds=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],ms=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Mn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
l=he(null),i=he(void 0),u=he(e),[f,p]=U(null);u.current=e,je(()=>{let m=l.current,b=new vt({...P$(()=>u.current,p),width:m.clientWidth,height:qf},[[]],m);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:m.clientWidth,height:qf})),x=()=>b.redraw(!1,!0);return y.observe(m),addEventListener("theme",x),document.fonts.ready.then(x),()=>{y.disconnect(),removeEventListener("theme",x),b.destroy()}},[]),
je(()=>{let m=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,ds[0])):b);i.current?.setData([n,...m])},[n]);let $=({values:m})=>(f===null?m.findLast(b=>b!==null):m[f])??null;return a`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Ke(n[f]):vr()}</div>
		</header>
		<div class="legend">
			${o.map(m=>a`
				<span class="key ${m.colour}">${m.label} <b>${s($(m))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${l} role="img" aria-label="${t}, over time"></div>
	</section>`}function P$(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>ms("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,u,f)=>{let p=Math.min(ds.findLastIndex(m=>m<=(u??.01)),ds.length-2),$=ds.find((m,b)=>b>p&&m>=(f??1))??f;return[ds[Math.max(p,0)],$]}}:{
range:(i,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,u,f,p,$)=>u.map(m=>$>=86400||Cs(m)==="00:00"?ic(m):Cs(m))},{...r,size:60,space:28,grid:{stroke:()=>ms(
"line"),width:1},values:(i,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(i,u,f,p)=>ds.filter($=>$>=f&&$<=p),filter:(i,u)=>u}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>ms(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${ms(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>ms(i.colour),filter:O$}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>C$(i,e().marks)]}}}function O$(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function C$(e,t){let{ctx:n,bbox:o}=e,s=vt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=ms("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:l,kind:i}of t){let u=Math.min(Math.round(e.valToPos(l,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Df=[["hour","Hour"],["day","Day"],["week","Week"]];function jn(e){return Df.some(([t])=>t===e.range)?e.range:"hour"}function In({range:e}){return a`<${Qn} label="Time range" options=${Df} param="range" value=${e} />`}
function ps(e,t){return B($e("history",{range:e,...t}),e==="hour"?Re*2:tt)}function Xr(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var E$=30;function za(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-E$),0)}function Va({from:e,step:t},n){let o=un()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=za(n,s),l=u=>(u??[]).slice(r,s),i=u=>l(u.map((f,p)=>f===null?f:f*60/(p===u.length-1?Math.min(o,t):t)));return{times:l(n).map((u,f)=>e+(r+f)*t),cut:l,perMinute:i}}function Ff(e){let{times:t,cut:n,
perMinute:o}=Va(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function hs({history:e,backlog:t=!0}){let{data:n}=e,o=wt(()=>n&&Ff(n),[n]);if(!n||!o)return a`<div class="plots absent"><${ae} of=${e} /></div>`;if(!n.tracked)return a`<${j}>
			<${oe} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:yt,tick:An},r=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],l=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return a`<div class="plots">
		<${Mn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&a`<${Mn} ...${s} title="Ready jobs" lines=${l} />`}
	</div>`}function $s({history:{data:e}}){let t=wt(()=>e&&Ff(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Pe,tick:Pe,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return a`<div class="plots">
		<${Mn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Mn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ua=["concurrency","rate","group_concurrency","group_rate"],jf=e=>e.endsWith("rate");function If(e,t){let n=e[t];return n?typeof n=="string"?n:`${N(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Wf({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ua.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Fs(i),a`<div class="limit">
		<b>${If(t,i)}</b>
		${t[i]!==n[i]&&a`<span class="muted">in place of ${If(n,i)}</span>`}
		${e.waits_for===i&&a`<${Ae} tone="accent">Reached<//>`}
	</div>`]);return a`<${j} title="Limits" aside="for the whole cluster">
		<${dn} rows=${r} />
		${o&&a`<footer>
			<span>The override ends <${ye} at=${o} /></span>
			<${at} verb="End override" act=${async()=>(await Me("DELETE",ce("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function Hf({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let l=Ua.filter(u=>r[u]!=="").map(u=>[u,jf(u)?r[u].replace(/^0$/,""):Number(r[u])]),i=Number(r.for);return await Me("\
POST",ce("queues",e,"limits"),{for:i,...Object.fromEntries(l)}),`The limits of ${e} are changed for ${lt(i)}.`},s=Ua.map(r=>a`<${qn} label=${Fs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${jf(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return a`<${Yn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${js} />
	<//>`}function Bf({queue:e}){return a`<${Yn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Me("POST",ce("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${lt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${js} />
	<//>`}function zf({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&a`<span class="muted">resumes <${ye} at=${o} /></span>`}function el({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Vf({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=xn(
e),s=B($e("queues",{match:e.match,order:n,limit:st,offset:o||""}),Oe),r=B("history/queues?range=hour",tt),{data:l}=s,i=[["load","Fullest"],["name","A to Z"]],u=e.match?a`<${oe} title="No queue has such a name">Try a shorter part of it.<//>`:
a`<${Ga} />`;return a`<${de} title="Queues">
			<${Mt} label="Find a queue" value=${e.match} />
			<${Qn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${j}>
			${!l&&a`<${ae} of=${s} />`}
			${l?.total===0&&u}
			${!!l?.total&&a`
				<${Ja} queues=${l.queues} unserved=${t.unserved} hour=${r.data} />
				<${Sn} from=${o} total=${l.total} />
			`}
		<//>`}function Ga(){return a`<${oe} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function tl({queue:e,unserved:t}){if(e.paused)return a`<${Ae} tone="warn">Paused<//>`;if(t.includes(e.queue))return a`<${Ae} tone="bad">No worker<//>`;if(e.held_until)return a`<${Ae} tone="warn">Held<//>`;
let n=e.waits_for;return n&&a`<span class="badge accent" title="Its jobs wait for ${Kn(n)}">
		${Nr(n)}
	</span>`}var Uf=e=>e.paused||!!e.held_until;function Ja({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(u=>[u.queue,u])),r=(u,f,p)=>({title:u,style:`number w6 ${p}`,cell:$=>a`<${Ln} n=${el(
$)[f]} href=${C("jobs",{queue:$.queue,state:f})}
			label="${u.toLowerCase()} in ${$.queue}" tone=${f==="failed"?"bad":void 0} />`}),l=u=>{let f=s.get(u.queue);return f&&n?.seconds?yt(f.done*60/n.seconds):xe},i=[{title:"Queue",cell:u=>a`<div class="with-badge">
				<a class="row" href=${C("queue",{name:u.queue})}>${u.queue}</a>
				<${tl} queue=${u} unserved=${t} />
			</div>`},r("Ready","ready",""),!o&&r("Delayed","delayed","medium"),!o&&r("Running","reserved","medium"),r("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:u=>u.waiting_since?
At(u.waiting_since):a`<span class="faint">${xe}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:l},!o&&{title:"Run p95",style:"number w7 large",cell:u=>Pe(s.get(u.queue)?.run_p95??null)},
!o&&Ze()&&{title:"Actions",style:"buttons w7 medium",cell:u=>a`<${Ns} kind="queues" name=${u.queue} paused=${Uf(u)} style="small" />`}];return a`<${Ie} label="Queues" columns=${i} rows=${e}
		id=${u=>u.queue} />`}function Gf({params:e,overview:t}){let{name:n=""}=e,o=B(ce("queues",n),Oe),s=jn(e),r=ps(s,{queue:n}),l=Zn({queue:n}),{data:i}=o,u=i&&a`
		<${tl} queue=${i} unserved=${t.unserved} /><${zf} queue=${i} />
	`,f=a`<${de} title=${n} above=${["Queues",C("queues")]} badge=${u}>
		${i&&a`
			<${Ns} kind="queues" name=${n} paused=${Uf(i)} />
			${t.limits&&a`<${Bf} queue=${n} /><${Hf} queue=${i} />`}
			<${In} range=${s} />
		`}
	<//>`;if(!i)return a`${f}<${ae} of=${o} />`;let p=m=>({value:N(el(i)[m]),href:C("jobs",{queue:n,state:m})}),$=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return a`${f}
		<div class="figures">
			<${we} label="Ready" ...${p("ready")} note="wait for ${$}" />
			<${we} label="Oldest wait" value=${i.waiting_since?At(i.waiting_since):xe}
				note="of those" />
			<${we} label="Delayed" ...${p("delayed")} note="are not due yet" />
			<${we} label="Running" ...${p("reserved")} note="now" />
			<${we} label="Failed" ...${p("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${we} label="Completed" ...${p("completed")} note="are kept" />
		</div>
		<div class="restraints"><${Wf} queue=${i} /><${iu} queue=${i} /></div>
		<${hs} history=${r} />
		<${$s} history=${r} />
		<${Xn} polled=${l} filter=${{queue:n}} />`}var nl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Jf(e,t){let n=$e("jobs",e),[o,s]=U(nl(n)),r=he(o),l=he(new AbortController),i=p=>s(r.current=p);async function u(p,$){
l.current.abort();let{signal:m}=l.current=new AbortController;for(let b=p;b.searching;){try{let y=Math.min($-b.jobs.length,4*st),x=await kn($e("jobs",{...e,limit:y,cursor:b.cursor??""}),m),M=new Set(b.
jobs.map(v=>v.id)),A=[...b.jobs,...x.jobs.filter(v=>!M.has(v.id))];b={of:n,jobs:A,scanned:b.scanned+x.scanned,total:x.total,cursor:x.next_cursor,requests:b.requests+1,searching:x.next_cursor!==null&&A.
length<$}}catch(y){b={...r.current,searching:!1,problem:ot(y)}}if(m.aborted)return;i(b)}}je(()=>{i(nl(n));let p=Gl(async($,m)=>{let{jobs:b,requests:y,searching:x,cursor:M,problem:A}=r.current,v=y<=1&&
!x&&(M===null||b.length>=st||!!A),P=Math.max(b.length,Es().rows??0,st);(m||v&&!Qo(t.current))&&await u(nl(n),P)},Oe*1.5);return()=>{p(),l.current.abort()}},[n]);let f=o.of===n?o:nl(n);return Jl(f.searching&&
f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),kr({rows:f.jobs.length+st}),u(r.current,f.jobs.length+st)},stop(){l.current.abort(),i({...r.current,searching:!1})}}}var N$={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Qf({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,l=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=B(n?ce("queues",n):"",Oe),u=n?i?.queue===n&&el(i):t.jobs,f=o==="failed"&&!s&&ua(e),p=ua(e)?{...e,state:""}:{queue:n,reason:s},$=Zn(f||s?p:void 0),m=he(
null),b=Jf(e,m),y=fn($.data?.reasons.find(({key:P})=>P===s)?.label??""),x=qr(e,y).filter(({key:P})=>P!=="state"),M=n&&i&&a`<${tl} queue=${i} unserved=${t.unserved} />`,A=l.length===0&&u,v=b.jobs.some(
P=>P.waits_for==="group_hold");return a`<${de} title="Jobs" above=${n&&[n,C("queue",{name:n})]} badge=${M}>
			${n&&r&&t.limits&&a`<${da} queue=${n} group=${r} held=${v} />`}
			<${lu} filter=${e} reason=${y} />
		<//>
		<${A$} queue=${n} />
		<${tu} filter=${e} reloadedAt=${t.reloaded_at} />
		${x.length>0&&a`<div class="chips">
			${x.map(({key:P,label:T,value:z})=>a`<a class="chip" href=${_e({[P]:""})} title=${z}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${T}</span>
				<bdi>${z}</bdi>
				<${Ft} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${_e({state:"",reason:""})} aria-current=${!o}>
				All <span>${A&&N(Object.values(A).reduce((P,T)=>P+T))}</span>
			</a>
			${Object.entries(Rn).map(([P,T])=>a`
				<a aria-current=${P===o} href=${_e({state:P,reason:P==="failed"?s:""})}>
					${T} <span>${A&&N(A[P])}</span>
				</a>
			`)}
		</nav>
		${f&&($.data?.reasons.length??0)>1&&a`
			<${Xn} polled=${$} filter=${e} most=${4} />
		`}
		<div ref=${m}><${L$} results=${b} state=${o} narrowed=${l.length>0} /></div>`}function A$({queue:e=""}){let[t,n]=U(e),[o,s]=U(!1);Tt(()=>n(e),[e]);let r=B(o?$e("queues",{match:t.trim(),order:"load",
limit:20}):"",tt);function l(i){i.preventDefault();let{field:u,words:f}=i.target;Jo(_e({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return a`<form class="search" role="search" onSubmit=${l}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(N$).map(([i,u])=>a`<option value=${i}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>a`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var R$=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function L$({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:l,total:i,requests:u,problem:f}=e,p=[{title:"Job",cell:b=>a`<${q$} job=${b} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:b=>a`<a class="quiet" href=${_e({queue:b.queue})}>${b.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:b=>Zo(b)?`${b.attempts}/${Zo(b)}`:b.attempts},{title:R$.get(t)??"When",style:"number w7 muted",cell:b=>Or(b)?"no time-out":a`<${ye} at=${b.
ended_at??b.reserved_at??b.due_at??b.pushed_at} />`},Ze()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:b=>a`<${Rr} job=${b} inRow />`}],$=u>0&&r!==null,m=n?`${Q(o.length,"job")} fo\
und in ${N(l)} of ${N(Math.max(i,l))}`:`${N(o.length)} of ${N(i)}`;return a`<${j}>
		${f&&(ot(f).status===404?a`<${oe} title="No queue has this name">
				Look in <a href=${_e({queue:""})}>all queues</a>, or see <a href=${C("queues")}>their names</a>.
			<//>`:a`<${re} tone="bad">${fe(f.message)}<//>`)}
		${n&&$&&a`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${m}</span>
			<progress aria-label="Searched" value=${Math.min(l/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&a`
			<${Ie} label="Jobs" columns=${p} rows=${o} id=${b=>b.id} />
			<footer>
				<span>${$?m:Q(o.length,"job")}</span>
				${$&&a`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&a`<div class="loading"></div>`}
		${o.length===0&&r===null&&a`<${F$} state=${t} narrowed=${n} />`}
	<//>`}function q$({job:e,withState:t}){let n=wt(()=>Pr(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Kn(e.waits_for)}`;return a`<div class="with-badge">
			<a class="row" href=${ft(e)}>${e.name?a`<${jt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&a`<${Ar} job=${e} />`}
			${e.original_id!==e.id&&a`<${Ae}>Retried<//>`}
		</div>
		${n&&a`<p class="arguments">${n}</p>`}
		${e.awaits&&a`<p class="muted"><${Ws} awaits=${e.awaits} /></p>`}
		${(e.group||o)&&a`<p class="grouped muted">
			${e.group&&a`<a class="tag" href=${_e({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&a`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${fn(e.reason)}</p>
		`}`}var D$=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signa\
l."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function F$({state:e,narrowed:t}){if(t)return a`<${oe} title="No job matches">
			${e?a`Remove a filter, or <a href=${_e({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=D$.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return a`<${oe} title=${n}>${o}<//>`}function Zf({params:{prefix:e,from:t},overview:n}){return n.locks?a`<${de} title="Locks"><${Mt} label="Name begins with" param="prefix" value=${e} /><//>
		<${j$} />
		<${I$} prefix=${e} from=${t} />`:a`<${de} title="Locks" />
			<${j}>
				<${oe} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${C("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Kf=.9;function j$(){let{data:e}=B("kv",Oe);if(!e)return a`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,l=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Ut(f.bytes)} of ${Ut(o.bytes)}`})),i=`of at most ${An(o.keys)}`;return a`${l.map(({name:u,share:f})=>f>=Kf&&a`<${re} tone="warn">
			<b>The space for ${u} is ${Os(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${we} label="Locks held" value=${N(t.keys)} note=${i} />
			<${we} label="Waiting for a lock" value=${N(s)} note="calls on this node" />
			<${we} label="Locks taken" value=${N(r.acquired)}
				note="so far; ${An(r.forced)} freed by force" />
			<${we} label="Values" value=${N(n.keys)} note=${i} />
			${l.map(({name:u,share:f,note:p})=>a`<${we} label="Space used by ${u}"
				value=${Os(f)} note=${p} tone=${f>=Kf?"warn":void 0} />`)}
		</div>`}function I$({prefix:e,from:t}){let n=B($e("locks",{prefix:e,cursor:t,limit:st}),Oe),o=Yo();if(!n.data)return a`<${j}><${ae} of=${n} /><//>`;let{locks:s,cursor:r,now:l}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:u})=>a`<${B$} name=${u} />`},{title:"Holder",style:"holder",cell:({name:u,origin:f,node:p,owner:$,holder:m})=>a`<${z$} origin=${f} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(p)}</bdi>, owner <bdi>${$}</bdi></p>
				<${V$} state=${m} name=${u} />`},Qa("Held for","w7",({since:u})=>a`
			<time datetime=${u} title="Since ${Ke(Z(u))}">${At(u)}</time>
		`),Qa("Expires","w9",u=>a`<${U$} lock=${u} at=${l} />`),Qa("Fence","w8 muted",({fence:u})=>a`<span title="Fencing number ${u}">${u}</span>`),Ze()&&{title:"Actions",style:"buttons w6",cell:u=>a`<${G$} lock=${u} />`}];
return a`<div class="locks"><${j}>
		${s.length===0?a`<${W$} prefix=${e} paged=${!!(t||r)} />`:a`<${Ie} label="Locks" columns=${i} rows=${s}
				id=${u=>u.name} />`}
		${(t||r)&&a`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&a`<a class="button" href=${_e({from:""})}>First</a>`}
				${r&&a`<a class="button" href=${_e({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function Qa(e,t,n){return{title:e,style:`number ${t}`,cell:o=>a`<p class="repeated">${e}</p>${n(o)}`}}function W$({prefix:e,paged:t}){return t?a`<${oe} title="No lock on this page">They were released, or have expired.<//>`:
e?a`<${oe} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${_e({prefix:""})}>all locks</a>.
		<//>`:a`<${oe} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Xf="laravel_unique_job:",H$=[[Xf,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function B$({name:e}){let[t,n]=H$.find(([s])=>e.
includes(s))??[];if(!t)return a`<bdi>${ol(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return a`<bdi><span class="muted">${ol(o)}</span>${ol(e.slice(o.length))}</bdi>
		<a class="tag" href=${_e({prefix:o,from:""})}>${n}</a>`}function ol(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>a`${t}<wbr />`)}function z$({origin:e}){if(!e)return a`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?ft(e):t==="schedule"&&C("schedule",{name:n}),r=a`<${jt} name=${n||o} />`;return a`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?a`<a href=${s}>${r}</a>`:r}
	</div>`}var Yf={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function V$({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Yf[e]??Yf.unknown,r=e==="ended"&&t.includes(Xf);return a`<p class="holder-state" title=${s}><${Ae} tone=${r?"calm":o}>${n}<//></p>`}function U$({lock:{expires_in:e,
tied:t},at:n}){let o=Z(n)+(e??0),s=o-un()<1?"now":`in ${lt(o-un())}`;return a`${e!==null&&a`<span title=${Ke(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&a`<p class="muted">or with its job</p>`}`}function G$({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let l=await Me("POST","locks/force-release",{name:e,fence:n});return l.
ok?{text:"Released the lock."}:l.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=a`<b><bdi>${ol(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return a`<${at} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var J$=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],ed=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},td=e=>B($e("history/names",{range:e}),Re*2),nd=(e,t)=>t?yt(e.done*60/t):
xe,od=({done:e,failed:t})=>t?`${yt(Math.round(t*1e3/(e+t))/10)}%`:xe;function sd({params:e,overview:t}){let n=jn(e),o=td(n),s=J$.find(b=>b===e.order)??"done",r=xn(e),{rows:l=[],other:i=null,seconds:u=0}=o.
data??{},f=l.filter(b=>Ko(b.name||b.queue,e.match)).sort((b,y)=>(y[s]??-1)-(b[s]??-1));i&&!e.match&&f.push(i);let p=(b,y,x)=>({title:b,order:y,style:`number w7 ${x}`,cell:M=>Pe(M[y])}),$=[{title:"Name",
cell:b=>b===i?a`<span class="muted">All others</span>`:a`<a class="row"
						href=${C("name",{name:b.name,queue:b.name?"":b.queue,range:e.range})}>
					${b.name?a`<${jt} name=${b.name} />`:a`<span class="muted">Unnamed in </span>${b.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:b=>N(b.done)},{title:"A minute",style:"number w6 large",cell:b=>nd(b,u)},{title:"Failed",order:"failed",style:"number w6",cell:b=>b===i?N(b.
failed):a`<${Ln} n=${b.failed} tone="bad" label="failed"
					href=${C("jobs",{state:"failed",...ed(b)})} />`},{title:"Share",style:"number w5 large muted",cell:od},p("Wait p50","wait_p50","large"),p("Wait p95","wait_p95","medium"),p("Run p50","run_p50","me\
dium"),p("Run p95","run_p95","small")],m=e.match?"No job has had such a name":`No jobs in the last ${n}`;return a`<${de} title="Names">
			<${Mt} label="Find a name" value=${e.match} />
			<${In} range=${n} />
		<//>
		${!t.names&&a`<${re} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${j}>
			${!o.data&&a`<${ae} of=${o} />`}
			${o.data&&f.length===0&&a`<${oe} title=${m}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&a`
				<${Ie} label="Names" columns=${$} order=${s} rows=${f.slice(r,r+st)}
					id=${b=>`${b.queue} ${b.name}`} />
				<${Sn} from=${r} total=${f.length} />
			`}
		<//>`}function rd({params:e}){let{name:t="",queue:n=""}=e,o=ed(e),s=jn(e),r=ps(s,o),l=Zn(o),{data:i}=td(s),u=i?.rows.find(p=>p.name===t&&(t||p.queue===n)),f=["Names",C("names",{range:e.range})];return a`<${de} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${C("jobs",o)}>Show its jobs</a>
			<${In} range=${s} />
		<//>
		<div class="figures">
			<${we} label="Done" value=${u?N(u.done):xe}
				note="${u&&i?nd(u,i.seconds):0} a minute"
				href=${C("jobs",{state:"completed",...o})} />
			<${we} label="Failed" value=${u?N(u.failed):xe}
				note=${u?.failed?`${od(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${C("jobs",{state:"failed",...o})} />
			<${we} label="Wait p50" value=${Pe(u?.wait_p50??null)} note="half start sooner" />
			<${we} label="Wait p95" value=${Pe(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${we} label="Run p50" value=${Pe(u?.run_p50??null)} note="half are quicker" />
			<${we} label="Run p95" value=${Pe(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${hs} history=${r} backlog=${!1} />
		<${$s} history=${r} />
		<${Xn} polled=${l} filter=${o} />`}var Q$={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function ld({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return a`<${j} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>a`<${K$} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&a`<footer>
			<span>${N(t.length)} of ${N(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function K$({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:l,stale:i,receipts:u,trouble:f}=e,p=[[i?"Were waiting":"Waiting",l===null?xe:N(n)],["Refused",l===null?xe:
N(o)],["Oldest row",r===null?xe:lt(r)],["Receipts",N(u)]];return a`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&a`<${Ae} tone="warn">${Q$[f]??f}<//>`}
			</div>
			<p class="muted"><${Y$} outbox=${e} /></p>
		</div>
		<dl>${p.map(([$,m])=>a`<div><dt>${$}</dt><dd>${m}</dd></div>`)}</dl>
		${s&&a`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function Y$({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?a`<b>Never swept</b>`:t?a`<b>Not swept for ${lt(e)}</b>, last by <bdi>${n}</bdi>`:a`Swept ${lt(e)} ago by <bdi>${n}</bdi>`}
function*ad(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:fe(o)})}var Z$=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],X$=["failed","requests","p50","p95"],id=5;function cd({params:e}){let{since:t="1h",route:n=""}=e,o=B($e("pages",{since:t,
route:n}),["reload","1h"].includes(t)?Oe:tt),{data:s}=o,r=n?["Pages",C("pages",{since:e.since})]:void 0,l=a`<${de} title=${n||"Pages"} above=${r}>
		${!n&&a`<${Mt} label="Find a route" value=${e.match} />`}
		<${Qn} label="Time range" options=${Z$} param="since" value=${t} />
	<//>`;return s?a`${l}
		${s.missing.map(({node:i,reason:u})=>a`<${re} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${fe(u)}
		<//>`)}
		<${pd} sums=${s.total} label="Requests" note="since ${Ke(Z(s.since))}" />
		<${eg} pages=${s} params=${e} />
		${s.errors.length>0&&a`<${tg} errors=${s.errors.filter(i=>dd(i,e))} />`}
		<${og} range=${ng(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&a`<${sg} nodes=${s.nodes} />`}`:a`${l}<${ae} of=${o} />`}function ud({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${Q(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return a`<${pd} sums=${e} label="Pages" note=${t} href=${C("pages")} />`}function*fd({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:l}){let i=C("pages",{since:"reload"}),u=`in the last ${e/60} minutes`;if(o>0){let f=o<n?N(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${N(
n)} of ${Q(t,"page")} failed ${u}.`,advice:`${f} of them since the last reload${r?`, most often ${Ka(r)}`:""}.`}}else if(s>0){let f=`${Q(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${u}.`}}else if(n>0){let f=`${Q(n,"page")} failed ${u}.`;yield{tone:"calm",href:C("pages"),text:f,advice:"None has since the last reload."}}if(l.length>0){let f=`\
The pages of ${Q(l.length,"node")} are not counted here.`;yield{tone:"calm",href:C("pages"),text:f,advice:fe(l[0].reason)}}}var Ka=({method:e,route:t})=>`${e} ${t}`,dd=(e,t)=>Ko(Ka(e),t.match),md=({failed:e,
requests:t})=>e?Os(e/t):xe;function pd({sums:e,label:t,note:n,href:o}){return a`<div class="figures four">
		<${we} label=${t} value=${N(e.requests)} note=${n} href=${o} />
		<${we} label="Failed pages" value=${N(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${md(e)} of them`:"no 5xx"} href=${o} />
		<${we} label="Page time p50" value=${Pe(e.p50)} note="half are quicker" href=${o} />
		<${we} label="Page time p95" value=${Pe(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var hd=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>N(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?a`<b class="bad">${N(e)}</b>`:a`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:md},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>Pe(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>Pe(e.p95)}];function $d({
route:e}){return a`<a class="row route" href=${_e({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function eg({pages:{routes:e,other:t},params:n}){let o=X$.find(i=>i===n.order)??"failed",s=xn(n),r=e.filter(i=>dd(i,n)).sort((i,u)=>(u[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let l=[{title:"Route",cell:i=>i.route?a`<${$d} route=${i} />`:a`<span class="muted">All others</span>`},...hd];return a`<${j}>
		${r.length===0&&a`<${oe} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&a`
			<${Ie} label="Routes" columns=${l} order=${o} rows=${r.slice(s,s+st)}
				id=${i=>`${i.guessed} ${Ka(i)}`} />
			<${Sn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&a`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function tg({errors:e}){let[t,n]=U(!1),o=he(null),s=he(e);if(Qo(o.current)||(s.current=e),e.length===0)return null;let r=e.length>id&&a`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${N(e.length)}`}
	</button>`;return a`<${j} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,id)).map(l=>a`<li>
				<div>
					<${Ae} tone="bad">${l.status}${l.status<500&&", cut off"}<//>
					<${$d} route=${l} />
					<span class="muted"><${ye} at=${l.at} /> on <bdi>${l.node}</bdi></span>
				</div>
				<p class=${l.message?"":"muted"}>${l.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function ng(e){let t=(un()-Z(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function og({range:e,route:t}){let n=B($e("history/pages",{range:e,route:t}),e==="hour"?Re*2:tt),{data:o}=n,s=wt(()=>o&&
Va(o,o.requests),[o]);if(!o||!s)return a`<div class="plots absent"><${ae} of=${n} /></div>`;let r={times:s.times,marks:o.marks},l=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return a`<div class="plots">
		<${Mn} ...${r} title="Pages a minute" lines=${l} format=${yt} tick=${An} />
		<${Mn} ...${r} title="Page time" lines=${i} format=${Pe} tick=${Pe} log />
	</div>`}function sg({nodes:e}){let t=[{title:"Node",cell:n=>a`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>a`<${ye} at=${n.since} />`},...hd.map(n=>({...n,order:void 0}))];
return a`<${j} title="By node">
		<${Ie} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Mo=e=>e.remote_workers?.total??0;function gd({params:e}){let t=xn(e),n=$e("remote-workers",{match:e.match,limit:st,offset:t||""}),o=B(n,Oe),{data:s}=o;return a`<${j} title="Remote workers" aside=${s&&
`${N(s.running)} of ${N(s.total)} busy`}>
		${!s&&a`<${ae} of=${o} />`}
		${s?.incomplete&&a`<${re} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${s?.total===0&&a`<${oe} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!s?.total&&a`
			<${rg} workers=${s.workers} />
			<${Sn} from=${t} total=${s.total} />
		`}
	<//>`}function rg({workers:e}){let t=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:s,queues:r}})=>a`<bdi>${s}</bdi>
				<p class="muted" title=${r.join(", ")}>${r.join(", ")}</p>`},{title:"Job",cell:s=>a`<${lg} ...${s} />`},{title:"Running",style:"number w6 small",cell:({job:s})=>s&&At(s.since)},{title:"Lease ends",
style:"number w8 medium",cell:({job:s})=>s&&a`<${ye} at=${s.lease_ends_at} />`},Ze()&&{title:"Actions",style:"buttons w7",cell:({worker:s,job:r})=>r&&a`<${Er} job=${r} worker=${s.name} inRow />`}],n=s=>s.
jobs.length?s.jobs.map(r=>({worker:s,job:r})):[{worker:s}],o=({worker:s,job:r})=>`${r?s.jobs.indexOf(r):0} ${s.name}`;return a`<${Ie} label="Remote workers" columns=${t} rows=${e.flatMap(n)} id=${o} />`}
function lg({worker:e,job:t}){if(!t)return a`None<p class="muted">polled <${ye} at=${e.polled_at} /></p>`;let n=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return a`<a href=${ft(t)}>${t.name?a`<${jt} name=${t.
name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${n>0&&`, and ${Q(n,"more job")}`}
		</p>`}var ag=4;function _d({overview:e}){let t=B("doctor",tt),n=B("notices",tt),[o,s]=U(!1),r=ug(e,n.data?.open??[],t.data?.findings??[]),l=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(l.length,2),ag),
u=l[0]?.tone??"good",f=l.length?`${Q(l.length,"thing needs","things need")} attention`:"All is well",p=Q(e.nodes.total,"node"),$=Q(e.queues.total,"queue"),m=(o?r:r.slice(0,i)).map(({tone:b,text:y,advice:x,
href:M})=>a`<li class=${b}>
		<p>${M?a`<a href=${M}>${y}</a>`:a`<b>${y}</b>`} <span class="muted">${x}</span></p>
	</li>`);return a`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${Ft} name=${u} />${f}</h2>
			<div class="aside">${p} · ${$} · ${ig(e)}</div>
		</header>
		${r.length>0&&a`<ul>${m}</ul>`}
		${r.length>i&&a`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":cg(l.length-i,r.length-Math.max(l.length,i))}
			</button>
		</footer>`}
	</section>`}function ig(e){let t=Q(e.processes.total,"worker process","worker processes");if(Mo(e)===0)return t;let n=Q(Mo(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function cg(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&Q(t,"hint")].filter(Boolean).join(", and ")}`}function ug(e,t,n){let o=[...fg(e),...ad(e.outboxes),...dg(e,t),...mg(e.notes,n)],s=["bad","warn","calm"];return[...fd(
e.pages),...o].sort((r,l)=>s.indexOf(r.tone)-s.indexOf(l.tone))}function*fg({nodes:e,ready:t,reason:n,names:o}){let s=C("cluster");e.leader?t||(yield{tone:"bad",href:s,text:"This node is not ready.",advice:fe(
n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let r=e.leader?"The others go on without it. Start it again, or replace it.":
"Start it again.";for(let l of e.down)yield{tone:"bad",href:s,text:`Node ${l} is down.`,advice:r};for(let l of o?e.silent:[])yield{tone:"warn",href:s,text:`Node ${l} does not answer.`,advice:"It may h\
ang, or be overloaded."}}function*dg({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:C("queue",{name:r}),text:`No worker takes the jobs of ${r}.`,advice:"Add the queu\
e to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:C("schedule",{name:r}),text:`The schedule ${r} is failing.`,advice:"Its\
 runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:C("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:r,subject:l,
text:i}of s){let u={tone:"warn",text:fe(i)};if(r==="wait"&&!e.includes(l)){let f=n.limited.find(({queue:p})=>p===l);yield{...u,href:C(l?"queue":"queues",{name:l}),advice:f?`Its jobs wait for ${Kn(f.waits_for)}\
, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...u,href:C("jobs",{state:"failed",queue:l}),advice:o.failed?"Mend\
 the cause, then retry them.":"None of them is left."};else if(r==="schedule_missed"){let f=C(l?"schedule":"schedules",{name:l}),$=(l?t.missed.includes(l):t.missed.length>0)?"Back-fill it, if that wor\
k is still needed.":"It goes on with its next slot.";yield{...u,href:f,advice:$}}}if(o.failed>0){let r=`${Q(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:C("jobs",{state:"failed"}),
text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:C("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait unt\
il you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:C("queues"),text:`${Q(n.paused_total,"queue")} are paused\
:`,advice:r}}}var bd=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*mg(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.
test(n)||n==="failed pages")&&!(bd.test(s)||r==="do what the line says"))if(n==="node")yield{tone:o==="problem"?"bad":"warn",text:fe(s),advice:fe(r)};else{let l=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{
tone:o==="problem"?"bad":"calm",text:l,advice:`${s}. ${fe(r)}`}}for(let n of e.filter(o=>!bd.test(o))){let[,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{
tone:"warn",text:fe(o),advice:fe(s)})}}function wd({params:e,overview:t}){let n=jn(e),o=ps(n),s=B(n==="hour"?"":"history?range=hour",Oe*5),r=o.data?.step===10?o.data:s.data,l=B("queues?order=load&limit=6",Oe*2),i=Zn({}),{jobs:u,oldest:f}=t,
p=t.processes.total+Mo(t);return a`<${de} title="Overview"><${In} range=${n} /><//>
		<${_d} overview=${t} />
		<div class="figures">
			<${we} label="In" value=${yt(Xr(r,"pushed"))}
				note="jobs a minute" href=${C("names")} />
			<${we} label="Done" value=${yt(Xr(r,"done"))}
				note="jobs a minute" href=${C("jobs",{state:"completed"})} />
			<${we} label="Ready" value=${N(u.ready)}
				note="and ${N(u.delayed)} delayed" href=${C("jobs",{state:"ready"})} />
			<${we} label="Oldest wait" value=${f?At(f.since):xe}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?C("queue",{name:f.queue}):C("queues")} />
			<${we} label="Running" value=${N(u.reserved)}
				note="on ${Q(p,"process","processes")}" href=${C("workers")} />
			<${we} label="Failed" value=${N(u.failed)} tone=${u.failed?"bad":void 0}
				note="${yt(Xr(r,"failed"))} more a minute" href=${C("jobs",{state:"failed"})} />
		</div>
		<${ud} pages=${t.pages} />
		<${ld} list=${t.outboxes} />
		<${hs} history=${o} />
		<div class="halves">
			<${Xn} polled=${i} />
			<${j} title="Fullest queues" aside=${a`<a href=${C("queues")}>All queues</a>`}>
				${!l.data&&a`<${ae} of=${l} />`}
				${l.data?.total===0&&a`<${Ga} />`}
				${!!l.data?.total&&a`
					<${Ja} queues=${l.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${$s} history=${o} />`}function yd({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=B(t?ce("schedules",e,"missed"):"",Re),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let l=Q(o.slots.length,
"slot"),i=s===r?`of ${Ke(Z(s))}`:`from ${Ke(Z(s))} to ${Ke(Z(r))}`,u=async()=>{let{ids:$}=await Me("POST",$e(ce("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${Q($.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${l} of ${e}?`,`Each slot ${i} gets a job, the oldest first.`,"Cancel"],p=a`<${at} verb="Back-fill ${l}" act=${u} ask=${f} style="primary" />`;return a`<${j} title="Missed slots" aside=${Ze()&&
p}>
		<p class="inside">
			${o.more?"The first ":""}${l} ${i} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var vd=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function kd({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Ya=e=>!!(e.failing_since||e.refused||e.uncomputable);function xd({
schedule:e}){return e.paused?a`<${Ae} tone="warn">Paused<//>`:Ya(e)&&a`<${Ae} tone="bad">Failing<//>`}function Sd({schedule:{name:e,queue:t,paused:n},style:o}){return a`<${at} verb="Run now" of=${e} act=${async()=>{
let{id:r}=await Me("POST",ce("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:ft({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ns} kind="schedules" name=${e} paused=${n} style=${o} />`}function Td({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${Q(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,l)=>r==="1"?`M${l} 0h1v1h-1z`:"").join("");return a`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Md({upcoming:e}){let t=e?[32,64].map(n=>`${Cs(e.from+n*e.step)} ${vr()}`):[];return a`<span class="hours">${["Now",...t,"+24 h"].map(n=>a`<span>${n}</span>`)}</span>`}function Pd({params:e}){
let t=B("schedules",Re),n=B("schedules/upcoming",tt*4),o=xn(e),s=(t.data?.schedules??[]).filter(u=>Ko(u.name,e.match)).sort((u,f)=>Number(Ya(f)||f.paused)-Number(Ya(u)||u.paused)),l=[{title:"Schedule",
cell:u=>a`<div class="with-badge">
					<a class="row" href=${C("schedule",{name:u.name})}>${u.name}</a>
					<${xd} schedule=${u} />
				</div>
				<p class="arguments">${kd(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,p]=vd.get(u?.outcome??"")??[xe,"faint"];return a`<span class=${p}>${f}</span>
			${u&&a`<p class="muted"><${ye} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>a`<${ye} at=${u.next_at} />`},{title:a`<${Md} upcoming=${n.data} />`,style:"quarter medium",cell:u=>a`<${Td} upcoming=${n.
data} name=${u.name} />`},Ze()&&{title:"Actions",style:"buttons w11 medium",cell:u=>a`<${Sd} schedule=${u} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return a`<${de} title="Schedules"><${Mt} label="Find a schedule" value=${e.
match} /><//>
		<${j}>
			${!t.data&&a`<${ae} of=${t} />`}
			${t.data&&s.length===0&&a`<${oe} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&a`
				<${Ie} label="Schedules" columns=${l} rows=${s.slice(o,o+st)}
					id=${u=>u.name} />
				<${Sn} from=${o} total=${s.length} />
			`}
		<//>`}function Od({params:{name:e=""}}){let t=B("schedules",Re),n=B(ce("schedules",e,"history"),Oe*2),o=B(`${ce("schedules",e,"next")}?limit=5`,Re),s=B("schedules/upcoming",tt*4),r=Yo(),l=t.data?.schedules.
find(m=>m.name===e),i=l&&a`<${xd} schedule=${l} />`,u=a`<${de} title=${e} above=${["Schedules",C("schedules")]} badge=${i}>
		${l&&a`<${Sd} schedule=${l} />`}
	<//>`;if(!l)return a`${u}<${ae} of=${t.data?n:t} />`;let f=n.data?.runs,p=[["Rule",a`<code>${kd(l)}</code>`],["Queue",a`<a href=${C("jobs",{queue:l.queue})}>${l.queue}</a>`],["Fired",N(l.fired)],["Fa\
iled",l.failed>0&&N(l.failed)],["Failing since",l.failing_since&&Ke(Z(l.failing_since))],["Skipped",l.skipped>0&&`${N(l.skipped)}, because a run was not over`],["Missed",l.last_missed_at&&`${N(l.missed)}\
, the last ${yr(l.last_missed_at)}: ${l.missed_reason}`]],$=o.data?.next.map(m=>[Ke(Z(m)),a`<${ye} at=${m} />`])??[];return a`${u}
		${(l.refused||l.uncomputable)&&a`<${re} tone="bad">${fe(l.refused||l.uncomputable)}<//>`}
		${l.paused&&a`<${re} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${yd} schedule=${l} />
		<div class="job">
			<${j} title="Runs">
				${!f&&a`<${ae} of=${n} />`}
				${f?.length===0&&a`<${oe} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&a`<ol class="timeline">
					${f.map((m,b)=>a`
						<${pg} key=${m.job} run=${m} queue=${l.queue} nameOf=${r} open=${b===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${j} title="Details"><${dn} rows=${p} /><//>
				<${j} title="The next 24 hours">
					<div class="inside">
						<${Td} upcoming=${s.data} name=${e} />
						<${Md} upcoming=${s.data} />
					</div>
					<${dn} rows=${$} />
					${o.data?.next.length===0&&a`<${oe} title="No further run">
						${l.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function pg({run:e,queue:t,open:n,nameOf:o}){let[s,r]=vd.get(e.outcome)??[e.outcome,"calm"],l=e.started_at??e.slot,i=[e.ended_at&&`after ${Pe(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return a`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${ft({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${l&&a`<span class="muted">${Ke(Z(l))}</span>`}
		</header>
		${e.outcome!=="ok"&&a`<${Hs} text=${e.reason||e.cut_off} open=${n} />`}
		<${aa} text=${e.output} open=${n} />
	</li>`}var Za=`pogod wanted ${location.pathname}`,hg=10*6e4;function $g(e){bo(t=>t.setItem(Za,`${Date.now()} ${e}`))}function gg(){let[,e,t=""]=/^(\d+) (.*)$/.exec(bo(n=>n.getItem(Za))??"")??[];return bo(n=>n.
removeItem(Za)),Date.now()-Number(e)<hg?t:""}function Cd({address:{view:e,params:t},onDone:n}){let[o,s]=U({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await oc(i),await n();let u=gg();
e==="sign-in"&&$o(t.view?`#/${t.view}`:u||C(""))}catch(u){s({busy:!1,refusal:fe(ot(u).message)})}}je(()=>{e!=="sign-in"&&$g(C(e,t))},[e,t]),je(()=>{e!=="sign-in"||!t.code||($o(C("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function l(i){i.preventDefault();let u=new FormData(i.target).get("token");o.busy||r({token:String(u).trim()})}return a`<main class="alone" aria-busy=${o.busy}>
		<img src=${Yl} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&a`<${re} tone="bad">${o.refusal}<//>`}</div>
		${ze.tokens&&a`<form onSubmit=${l}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${ze.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!ze.tokens&&a`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${wr()&&!o.busy&&a`<p><a href=${C("")}>Go on as ${ze.name}</a></p>`}
	</main>`}var Wn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function bg({view:e,params:t}){return new Map([["pages",Wn("since","route","match","order","from")],["jobs",ou],["queues",Wn("match","order","from")],
["names",Wn("match","order","from","range")],["name",Wn(t.name?"name":"queue","range")],["batches",Wn("match","from")],["schedules",Wn("match","from")],["workers",Wn("match","from","range")],["locks",
Wn("prefix","from")],["channels",Wn("app","match")]]).get(e)}function _g(e){let t=bg(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.entries(e.params)){
if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"is empty"};let r=t[o];
if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Ed({address:e,children:t}){let n=_g(e);return n?a`<${de} title="Not understood" />
		<${j}><${oe} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${_e({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${C("")}>begin at the overview</a>.
		<//><//>`:t}var gs=e=>e.max_processes>e.processes;function Nd(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(gs):[]}function Ad({scaling:e,range:t}){let n=B($e("history/processes",{range:t}),t==="hour"?Re*2:tt),{data:o}=n;return o?a`<div class="plots">
		${e.map(s=>a`<${wg} key=${s.host} of=${s} history=${o} />`)}
	</div>`:a`<div class="plots absent"><${ae} of=${n} /></div>`}function wg({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=wt(()=>{let i=s.hosts.find(({name:$})=>$===e);if(!i)return;
let u=za(i.processes,i.processes.length),f=i.processes.map(($,m)=>s.from+m*s.step).slice(u),p=[{label:"Processes",colour:"accent",values:i.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:p}},[s,n,o]),l=i=>Number.isInteger(i)?String(
i):"";return r&&a`<${Mn} ...${r} title=${t} marks=${s.marks} format=${yt} tick=${l} />`}function Rd({params:e,overview:t}){let n=B("nodes",Oe),o=n.data?.nodes,s=Nd(o?.find(u=>u.self)?.report),r=jn(e),l=Mo(t)>0||!!e.match,i=l?o?.filter(u=>!yg(u)):o;return a`<${de} title="Workers">
			${l&&a`<${Mt} label="Find a remote worker" value=${e.match} />`}
			${s.length>0&&a`<${In} range=${r} />`}
		<//>
		${l&&a`<${gd} params=${e} />`}
		${!o&&a`<${ae} of=${n} />`}
		${i?.map(u=>a`
			${t.nodes.total>1&&a`<h2 class="part">${As(u)}</h2>`}
			${u.self&&s.length>0&&a`<${Ad} scaling=${s} range=${r} />`}
			<${vg} key=${u.id} node=${u} withRemote=${l} />
		`)}`}var yg=({report:e})=>!!e&&!e.web.mode&&e.workers.length+e.pools.length===0;function vg({node:e,withRemote:t}){let{report:n}=e;if(!n)return a`<${re} tone=${e.up?"warn":"bad"}>
			${e.up?fe(e.error):`Node ${As(e)} is down.`}
		<//>`;let o=n.workers.filter(r=>r.processes>0),s=n.workers.filter(r=>r.processes===0).flatMap(r=>r.list);return a`
		${o.length===0&&!t&&a`<${j}>
			<${oe} title="No workers here">
				${n.web.mode?a`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:a`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<div class="workers">
			${o.map(r=>a`<${xg} key=${r.name} worker=${r} />`)}
		</div>
		<${Tg} report=${n} />
		${s.length>0&&a`<${j} title="Runs of schedules, and workers that pogod has not started">
			<${Ld} label="Other processes" list=${s} />
		<//>`}
	`}var kg=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Ld({label:e,list:t}){return a`<${Ie} label=${e} columns=${[{title:"Process",style:"w\
6 muted",cell:({pid:s})=>s||xe},{title:"Job",cell:({job:s,state:r})=>s?a`<div class="with-badge">
					<a class="row" href=${ft(s)}>
						${s.name?a`<${jt} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&a`<${Ae} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:a`<span class="muted">${kg.get(r)??r}</span>`},{title:"Running",style:"number w6",cell:({job:s})=>s&&At(s.since)},{title:"Stack",style:"buttons to-stack",cell:({job:s})=>s&&a`<a aria-label="Stack of job ${s.
id}"
				href=${C("job",{queue:s.queue,id:s.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function xg({worker:e}){let t=a`${e.name} ${e.stalled&&a`<${Ae} tone="bad">Stalled<//>`}`,
n=Math.max(e.processes,e.list.length),o=gs(e)?` \xB7 ${qd(e)} processes`:"";return a`<${j} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(s=>a`<a class="tag" href=${C("queue",{name:s})}>${s}</a>`)}
			${e.queues.length>12&&a`
				<span class="muted">and ${Q(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Ld} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&a`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ye} at=${e.last_error_at} />: ${fn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var qd=e=>gs(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,Sg=e=>gs(e)?e.current_processes:e.processes;function Tg({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",
style:"number w6",cell:r=>`${r.running} of ${Sg(r)}`},o.some(gs)&&{title:"Processes",style:"number w7 small",cell:qd},{title:"Waiting",style:"number w6",cell:r=>N(r.queued)},{title:"Served",style:"num\
ber w8 small",cell:r=>N(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?xe:N(r)}];return o.length>0&&a`<${j}>
		<${Ie} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var Mg=new Map([["",[wd,""]],["pages",[cd,"pages","route"]],["queues",[Vf,"queues"]],["queue",[Gf,"queues","name"]],["jobs",[Qf,"jobs"]],["job",[Vc,"jobs","queue","id"]],["names",[sd,"names"]],["name",
[rd,"names","name","queue"]],["batches",[vc,"batches"]],["schedules",[Pd,"schedules"]],["schedule",[Od,"schedules","name"]],["locks",[Zf,"locks"]],["workers",[Rd,"workers"]],["channels",[kc,"channels"]],
["cluster",[xc,"cluster"]]]);function Pg(){let e=rc(),[t,n]=U({}),o=he(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Hl()})}catch(r){let l=ot(r);n(i=>({data:[401,403].includes(l.
status)?void 0:i.data,problem:l})),setTimeout(s,Re)}o.current=!1}}return je(()=>{s(),ho.addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!wr()||e.view==="sign-in"?a`<${Cd} address=${e} onDone=${s} />`:
a`<${Og} address=${e} onSignOut=${s} />`:a`<main class="alone" aria-busy=${!t.problem}><${ae} of=${t} /></main>`}function Og({address:e,onSignOut:t}){let{view:n,params:o}=e,s=B("overview",Oe),{data:r,
problem:l}=s;je(()=>r&&ac(r.at),[r]),fc(),Eg();let[i,u,...f]=Mg.get(n)??[Ng,"none"],p=JSON.stringify([n,f.map(y=>o[y])]),$=uc(e,p),m=r&&!l&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?a`<${Cg} key=${p}>
			<${Ed} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:a`<${ae} of=${s} />`;return a`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${bc} entry=${u} overview=${r} away=${!!l} onSignOut=${t} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${r&&l&&a`<${re} tone="bad">
					<b>${fe(l.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${m&&a`<${re} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${$c} />`}function Cg({children:e}){let[t]=ec(n=>reportError(n));return t?a`<${re} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function Eg(){Tt(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Jo(C("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function Ng(){return a`<${de} title="Not found" />
		<${j}><${oe} title="No view has this address">Begin at <a href=${C("")}>the overview</a>.<//><//>`}document.body.replaceChildren();zi(a`<${Pg} />`,document.body);
