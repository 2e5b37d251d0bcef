var ur,De,Pi,sp,Vn,xi,Ci,Ei,vl,sr,ks,Oi,Sl,kl,xl,rp,ar={},ir=[],lp=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,fr=Array.isArray;function Cn(e,t){for(var n in t)e[n]=t[n];return e}
function Tl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Ml(e,t,n){var o,s,r,l={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:l[r]=t[r];if(arguments.length>2&&(l.children=arguments.length>3?
ur.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)l[r]===void 0&&(l[r]=e.defaultProps[r]);return rr(e,l,o,s,null)}function rr(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++Pi,__i:-1,__u:0};return s==null&&De.vnode!=null&&De.vnode(r),r}function dr(e){return e.children}function lr(e,t){this.props=e,this.context=t}function po(e,t){if(t==null)return e.__?po(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?po(e):null}function ap(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=Cn({},t);r.__v=t.__v+1,De.vnode&&De.vnode(r),Pl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??po(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,qi(o,r,s),t.__e=t.__=null,r.__e!=n&&Ai(r)}}function Ai(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),Ai(e)}function Si(e){(!e.__d&&(e.__d=!0)&&Vn.push(e)&&!cr.__r++||xi!=De.debounceRendering)&&((xi=De.debounceRendering)||Ci)(cr)}function cr(){
try{for(var e,t=1;Vn.length;)Vn.length>t&&Vn.sort(Ei),e=Vn.shift(),t=Vn.length,ap(e)}finally{Vn.length=cr.__r=0}}function Ni(e,t,n,o,s,r,l,i,u,f,m){var $,p,_,y,x,T,A=o&&o.__k||ir,v=t.length;for(u=ip(n,
t,A,u,v),$=0;$<v;$++)(_=n.__k[$])!=null&&(p=_.__i!=-1&&A[_.__i]||ar,_.__i=$,T=Pl(e,_,p,s,r,l,i,u,f,m),y=_.__e,_.ref&&p.ref!=_.ref&&(p.ref&&Cl(p.ref,null,_),m.push(_.ref,_.__c||y,_)),x==null&&y!=null&&
(x=y),4&_.__u?(u=Ri(_,u,e),p.__e&&(p.__e=null)):typeof _.type=="function"&&T!==void 0?u=T:y&&(u=y.nextSibling),_.__u&=-7);return n.__e=x,u}function ip(e,t,n,o,s){var r,l,i,u,f,m=n.length,$=m,p=0;for(e.
__k=new Array(s),r=0;r<s;r++)(l=t[r])!=null&&typeof l!="boolean"&&typeof l!="function"?(typeof l=="string"||typeof l=="number"||typeof l=="bigint"||l.constructor==String?l=e.__k[r]=rr(null,l,null,null,
null):fr(l)?l=e.__k[r]=rr(dr,{children:l},null,null,null):l.constructor===void 0&&l.__b>0?l=e.__k[r]=rr(l.type,l.props,l.key,l.ref?l.ref:null,l.__v):e.__k[r]=l,u=r+p,l.__=e,l.__b=e.__b+1,i=null,(f=l.__i=
cp(l,n,u,$))!=-1&&($--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>m?p--:s<m&&p++),typeof l.type!="function"&&(l.__u|=4)):f!=u&&(f==u-1?p--:f==u+1?p++:(f>u?p--:p++,l.__u|=4))):e.__k[r]=null;
if($)for(r=0;r<m;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=po(i)),Fi(i,i));return o}function Ri(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
Ri(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=po(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function cp(e,t,n,o){var s,r,l,i=e.key,u=e.type,f=t[n],m=f!=null&&(2&f.__u)==0;if(f===null&&i==null||m&&i==f.key&&u==f.type)return n;if(o>(m?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[l=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&u==f.type)return l}return-1}function Ti(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||lp.test(t)?n:n+"px"}function or(e,t,n,o,s){var r,
l;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ti(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||Ti(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(Oi,"$1")),l=t.toLowerCase(),t=l in e||t=="onFocusOut"||t=="onFocusIn"?l.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[ks]=o[ks]:(n[ks]=Sl,e.addEventListener(t,r?xl:
kl,r)):e.removeEventListener(t,r?xl:kl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function Mi(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[sr]==null)t[sr]=Sl++;else if(t[sr]<n[ks])return;return n(De.event?De.event(t):t)}}}function Pl(e,t,n,o,s,r,l,i,u,f){
var m,$,p,_,y,x,T,A,v,P,M,J,R,te,Q,ne,V=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(u=!!(32&n.__u),r=[i=t.__e=n.__e]),(m=De.__b)&&m(t);e:if(typeof V=="function"){$=l.length;try{if(v=t.props,
P=V.prototype&&V.prototype.render,M=(m=V.contextType)&&o[m.__c],J=m?M?M.props.value:m.__:o,n.__c?A=(p=t.__c=n.__c).__=p.__E:(P?t.__c=p=new V(v,J):(t.__c=p=new lr(v,J),p.constructor=V,p.render=fp),M&&M.
sub(p),p.state||(p.state={}),p.__n=o,_=p.__d=!0,p.__h=[],p._sb=[]),P&&p.__s==null&&(p.__s=p.state),P&&V.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=Cn({},p.__s)),Cn(p.__s,V.getDerivedStateFromProps(
v,p.__s))),y=p.props,x=p.state,p.__v=t,_)P&&V.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),P&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(P&&
V.getDerivedStateFromProps==null&&v!==y&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(v,J),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(v,p.__s,J)===!1){
t.__v!=n.__v&&(p.props=v,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(O){O&&(O.__=t)}),ir.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&l.push(p),i=po(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(v,p.__s,J),P&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(y,x,T)})}if(p.context=J,p.props=v,p.__P=e,p.__e=!1,R=De.__r,te=0,P)p.state=p.__s,p.__d=
!1,R&&R(t),m=p.render(p.props,p.state,p.context),ir.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,R&&R(t),m=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++te<25);p.state=p.__s,p.
getChildContext!=null&&(o=Cn(Cn({},o),p.getChildContext())),P&&!_&&p.getSnapshotBeforeUpdate!=null&&(T=p.getSnapshotBeforeUpdate(y,x)),Q=m!=null&&m.type===dr&&m.key==null?Di(m.props.children):m,i=Ni(e,
fr(Q)?Q:[Q],t,n,o,s,r,l,i,u,f),p.base=t.__e,t.__u&=-161,p.__h.length&&l.push(p),A&&(p.__E=p.__=null)}catch(O){if(l.length=$,t.__v=null,u||r!=null){if(O.then){for(t.__u|=u?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(ne=r.length;ne--;)Tl(r[ne])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),O.then||Li(t),De.__e(O,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=up(n.__e,t,n,o,s,r,l,u,f);return(m=De.diffed)&&m(t),128&t.__u?void 0:i}function Li(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(Li))}function qi(e,t,n){for(var o=0;o<
n.length;o++)Cl(n[o],n[++o],n[++o]);De.__c&&De.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){De.__e(r,s.__v)}})}function Di(e){return typeof e!="object"||e==
null||e.__b>0?e:fr(e)?e.map(Di):e.constructor!==void 0?null:Cn({},e)}function up(e,t,n,o,s,r,l,i,u){var f,m,$,p,_,y,x,T=n.props||ar,A=t.props,v=t.type;if(v=="svg"?s="http://www.w3.org/2000/svg":v=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((_=r[f])&&"setAttribute"in _==!!v&&(v?_.localName==v:_.nodeType==3)){e=_,r[f]=null;break}}
if(e==null){if(v==null)return document.createTextNode(A);e=document.createElementNS(s,v,A.is&&A),i&&(De.__m&&De.__m(t,r),i=!1),r=null}if(v==null)T===A||i&&e.data==A||(e.data=A);else{if(r=v=="textarea"&&
A.defaultValue!=null?null:r&&ur.call(e.childNodes),!i&&r!=null)for(T={},f=0;f<e.attributes.length;f++)T[(_=e.attributes[f]).name]=_.value;for(f in T)_=T[f],f=="dangerouslySetInnerHTML"?$=_:f=="childre\
n"||f in A||f=="value"&&"defaultValue"in A||f=="checked"&&"defaultChecked"in A||or(e,f,null,_,s);for(f in A)_=A[f],f=="children"?p=_:f=="dangerouslySetInnerHTML"?m=_:f=="value"?y=_:f=="checked"?x=_:i&&
typeof _!="function"||T[f]===_||or(e,f,_,T[f],s);if(m)i||$&&(m.__html==$.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[];else if($&&(e.innerHTML=""),Ni(t.type=="template"?e.content:e,fr(
p)?p:[p],t,n,o,v=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,l,r?r[0]:n.__k&&po(n,0),i,u),r!=null)for(f=r.length;f--;)Tl(r[f]);i&&v!="textarea"||(f="value",v=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||v=="progress"&&!y||v=="option"&&y!=T[f])&&or(e,f,y,T[f],s),f="checked",x!=null&&x!=e[f]&&or(e,f,x,T[f],s))}return e}function Cl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){De.__e(s,n)}}function Fi(e,t,n){var o,s;if(De.unmount&&De.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Cl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){De.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&Fi(o[s],t,n||typeof e.type!="function");n||
Tl(e.__e),e.__c=e.__=e.__e=void 0}function fp(e,t,n){return this.constructor(e,n)}function Ii(e,t,n){var o,s,r,l;t==document&&(t=document.documentElement),De.__&&De.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],l=[],Pl(t,e=(!o&&n||t).__k=Ml(dr,null,[e]),s||ar,ar,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?ur.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,l),qi(r,e,l),e.props.
children=null}ur=ir.slice,De={__e:function(e,t,n,o){for(var s,r,l;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),l=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),l=s.__d),l)return s.__E=s}catch(i){e=i}throw e}},Pi=0,sp=function(e){return e!=null&&e.constructor===void 0},lr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Cn({},this.state),typeof e=="function"&&(e=e(Cn({},n),this.props)),e&&Cn(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),Si(this))},lr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),Si(this))},lr.prototype.render=dr,Vn=[],Ci=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Ei=function(e,t){return e.__v.
__b-t.__v.__b},cr.__r=0,vl=Math.random().toString(8),sr="__d"+vl,ks="__a"+vl,Oi=/(PointerCapture)$|Capture$/i,Sl=0,kl=Mi(!1),xl=Mi(!0),rp=0;var mo,Je,El,ji,mr=0,Ji=[],tt=De,Hi=tt.__b,Bi=tt.__r,Wi=tt.diffed,zi=tt.__c,Vi=tt.unmount,Ui=tt.__;function xs(e,t){tt.__h&&tt.__h(Je,e,mr||t),mr=0;var n=Je.__H||(Je.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function z(e){return mr=1,dp(Ki,e)}function dp(e,t,n){var o=xs(mo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Ki(void 0,t),function(i){var u=o.__N?o.__N[0]:o.__[0],f=o.t(u,i);u!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Je,!Je.__f)){var s=function(i,u,f){if(!o.__c.__H)return!0;var m=!1,$=o.__c.props!==i;if(o.__c.__H.__.some(function(_){if(_.__N){m=!0;var y=_.__[0];_.__=
_.__N,_.__N=void 0,y!==_.__[0]&&($=!0)}}),r){var p=r.call(this,i,u,f);return m?p||$:p}return!m||$};Je.__f=!0;var r=Je.shouldComponentUpdate,l=Je.componentWillUpdate;Je.componentWillUpdate=function(i,u,f){
if(this.__e){var m=r;r=void 0,s(i,u,f),r=m}l&&l.call(this,i,u,f)},Je.shouldComponentUpdate=s}return o.__N||o.__}function St(e,t){var n=xs(mo++,3);!tt.__s&&Al(n.__H,t)&&(n.__=e,n.u=t,Je.__H.__h.push(n))}
function Fe(e,t){var n=xs(mo++,4);!tt.__s&&Al(n.__H,t)&&(n.__=e,n.u=t,Je.__h.push(n))}function me(e){return mr=5,gt(function(){return{current:e}},[])}function gt(e,t){var n=xs(mo++,7);return Al(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Qi(e){var t=xs(mo++,10),n=z();return t.__=e,Je.componentDidCatch||(Je.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function pp(){for(var e;e=Ji.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(pr),t.__h.some(Ol),t.__h=[]}catch(n){t.__h=[],tt.__e(n,e.__v)}}}tt.__b=function(e){Je=null,Hi&&Hi(e)},tt.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Ui&&Ui(e,t)},tt.__r=function(e){Bi&&Bi(e),mo=0;var t=(Je=e.__c).__H;t&&(El===Je?(t.__h=[],Je.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(pr),t.__h.some(Ol),t.__h=[],mo=0)),El=Je},tt.diffed=function(e){Wi&&Wi(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Ji.push(t)!==1&&ji===tt.requestAnimationFrame||((ji=tt.requestAnimationFrame)||
mp)(pp)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),El=Je=null},tt.__c=function(e,t){t.some(function(n){try{n.__h.some(pr),n.__h=n.__h.filter(function(o){return!o.__||Ol(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],tt.__e(o,n.__v)}}),zi&&zi(e,t)},tt.unmount=function(e){Vi&&Vi(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{pr(o)}catch(s){t=s}}),n.__H=void 0,t&&
tt.__e(t,n.__v))};var Gi=typeof requestAnimationFrame=="function";function mp(e){var t,n=function(){clearTimeout(o),Gi&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Gi&&(t=requestAnimationFrame(
n))}function pr(e){var t=Je,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Je=t}function Ol(e){var t=Je;e.__c=e.__(),Je=t}function Al(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Ki(e,t){return typeof t=="function"?t(e):t}var Yi=new URL("../../api/v1/",import.meta.url),Nl=`pogod ${Yi.pathname}`,hp=1e4,ho=new EventTarget,Be={name:"",role:"",session:!1,tokens:!1},En=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function nt(e){return e instanceof En?e:new En(0,String(e))}function $r(){return Be.role==="read"||ot()}function ot(){return Be.role==="operate"||Be.role==="admin"}function _e(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function ue(...e){return e.map(encodeURIComponent).join(
"/")}function kn(e,t){let n=AbortSignal.timeout(hp);return Rl("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function Ce(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await Rl(
e,t,o)}catch(s){if(nt(s).status!==419)throw s;return await Dl(),Rl(e,t,o)}}function Uo(){ho.dispatchEvent(new Event("change"))}async function Rl(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new En(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Ll();s&&o.set("Authorization",`Bearer ${s}`),e!=="GET"&&(o.set("Content-Type","application/json"),Be.
csrf_token&&o.set("X-CSRF-TOKEN",Be.csrf_token));let r;try{r=await fetch(new URL(t,Yi),{...n,method:e,headers:o})}catch{let u=e==="GET"?"":" The change may have been made: look before you try again.";
throw new En(0,`The node does not answer.${u}`)}let l=await r.json().catch(()=>{});if(r.ok&&(l!==void 0||r.status===204))return l;[401,403].includes(r.status)&&t!=="session"&&ho.dispatchEvent(new Event(
"refused"));let i=l?.detail??l?.message??`The answer (${r.status}) is not one of pogod's.`;throw new En(r.status,i,l?.count)}var hr="";function Ll(){try{return localStorage.getItem(Nl)??hr}catch{return hr}}
function ql(e){hr="";try{e?localStorage.setItem(Nl,e):localStorage.removeItem(Nl)}catch{hr=e}}async function Dl(){let e=Ll();try{Be=await kn("session")}catch(t){if(nt(t).status!==401||!e)throw t;Ll()===
e&&ql(""),Be=await kn("session")}return Be}async function Zi(e){let t=await Ce("POST","session",e);ql(t.secret)}async function Xi(){try{await Ce("DELETE","session")}finally{ql("")}}function E(e,t={}){return _e(`#/${e}`,t)}function kt({queue:e,id:t}){return E("job",{queue:e,id:t})}function Fl(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function be(e){let{view:t,params:n}=Fl();return E(t,{...n,...e})}function Go(e){location.hash=e}function $o(e){location.replace(e)}function ec(){let[e,t]=z(Fl);return St(
()=>{let n=()=>t(Fl());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Ss(e){let t;return()=>t??=e()}var $p=Ss(()=>new Intl.NumberFormat("en")),gp=Ss(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),tc=Ss(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),_p=Ss(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),bp=Ss(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),Ae="\u2013",N=e=>$p().format(e),On=e=>gp().format(e);function _t(e){return e===null?Ae:e>0&&e<.01?"<0.01":e>=100?N(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function Y(e,t,n=`${t}s`){return`${N(e)} ${e===1?t:n}`}function Wt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${_t(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Ts(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function Se(e){return e===null?Ae:e<.001?"<1 ms":e<.9995?`${_t(Math.round(e*1e4)/10)} ms`:e<59.95?`${_t(Math.round(e*10)/
10)} s`:Tt(Math.round(e))}function Tt(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,l)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${l}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Il=0;function nc(e){let t=Date.parse(e)-Date.now();Math.abs(t-Il)>3e3&&(Il=t)}var un=()=>(Date.now()+Il)/1e3,Z=e=>Date.parse(e)/
1e3,zt=e=>Tt(un()-Z(e));function gr(e){let t=un()-Z(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${Tt(t).split(" ",2).join(" ")} ago`:`in ${Tt(t>-60?-t:Math.floor(-t/60)*60)}`}var _r=()=>tc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Qe=e=>tc().format(e*1e3),Ms=e=>_p().format(e*1e3),oc=e=>bp().format(e*1e3);function he(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function fn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function sc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var An={ready:"Ready",delayed:"Delayed",reserved:"Running",failed:"Failed",completed:"Completed"};var wp=1e4,yp=350,jl=!1,Hl=0,Ps=()=>history.state??{};function br(e){history.replaceState({...Ps(),...e},"")}function rc(e,t){let n=me(null),o=me(t);return Fe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Ps().top===void 0?void 0:vp(Ps())),[e]),n}function vp({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
l),s=setTimeout(r,wp);function r(){jl=!1,clearTimeout(s),o.disconnect(),n.abort()}function l(){scrollTo(0,e);let u=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);u?.focus({preventScroll:!0}),scrollY>=e-1&&(u||!t)&&r()}jl=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function kp({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&br({top:scrollY,link:t.closest("main")?t.hash:void 0})}function xp(){clearTimeout(Hl),jl||(Hl=setTimeout(()=>br({top:scrollY,link:void 0}),
yp))}history.scrollRestoration="manual";addEventListener("click",kp);addEventListener("scroll",xp,{passive:!0});addEventListener("popstate",()=>clearTimeout(Hl));var Ee=2e3,Ne=5e3,et=15e3;function Bl(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:u}=n=new AbortController;(i||!document.hidden)&&await e(u,i),u.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),l=()=>document.hidden||s(!1);return ho.addEventListener("change",r),document.addEventListener("visibilitychange",l),s(!0),()=>{clearTimeout(o),n.abort(),ho.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",l)}}var Sp=0;function Wl(e){Fe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Sp+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function G(e,t){let[n,o]=z({});return Wl(e!==""&&n.path!==e),Fe(()=>{if(e)return Bl(async s=>{try{let r=await kn(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let l=nt(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:l}))}},t)},[e,t]),e?n:{}}function lc(){let[,e]=z(0);Fe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function Jo(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var ic=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var l=t[r++],i=t[r]?(t[0]|=l?1:2,n[t[r++]]):t[++r];l===3?o[0]=i:l===4?o[1]=Object.assign(o[1]||{},i):l===5?(o[1]=o[1]||{})[t[++r]]=i:l===
6?o[1][t[++r]]+=i+"":l?(s=e.apply(i,ic(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},ac=new Map;function cc(e){var t=ac.get(this);return t||(t=new Map,ac.set(this,t)),
(t=ic(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,l="",i="",u=[0],f=function(p){r===1&&(p||(l=l.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?u.push(0,p,l):r===3&&(p||l)?(u.push(3,p,l),r=2):r===2&&l===
"..."&&p?u.push(4,p,0):r===2&&l&&!p?u.push(5,0,!0,l):r>=5&&((l||!p&&r===5)&&(u.push(r,0,l,s),r=6),p&&(u.push(r,p,0,s),r=6)),l=""},m=0;m<n.length;m++){m&&(r===1&&f(),f(m));for(var $=0;$<n[m].length;$++)
o=n[m][$],r===1?o==="<"?(f(),u=[u],r=3):l+=o:r===4?l==="--"&&o===">"?(r=1,l=""):l=o+l[0]:i?o===i?i="":l+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=l,l=""):o==="/"&&(r<5||n[m][$+1]===
">")?(f(),r===3&&(u=u[0]),r=u,(u=u[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):l+=o),r===3&&l==="!--"&&(r=4,u=u[0])}return f(),u})(e)),t),arguments,[])).length>1?t:t[0]}var a=cc.bind(Ml);var Tp={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function qt({name:e}){return a`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Tp[e]} /></svg>`}var wr=()=>{},uc=()=>{};function go(e){uc({content:e})}function zl(e){wr(e)}function fc(){let[e,t]=z(void 0),[n,o]=z(void 0),s=me(null);[wr,uc]=[t,o],St(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Fe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),a`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&a`<div class="message ${e.bad?"bad":""}">
				<${qt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&a`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${qt} name="close" />
				</button>
			</div>`}
		</div>`}function bt({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[l,i]=z(!1);if(!ot())return null;async function u(){if(!l){i(!0);try{wr(await n())}catch(m){wr({text:he(nt(m).message),bad:!0})}i(
!1),Uo()}}let f=m=>a`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),u())}>${e}</button>
		</div>`;return a`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${l} onClick=${o?()=>go(f):u}>
		${r??e}
	</button>`}function Cs({kind:e,name:t,paused:n,style:o}){return a`<${bt} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await Ce("POST",ue(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function fe({title:e,above:t,badge:n,children:o}){return St(()=>{document.title=`${e} \xB7 ${Be.application?.name??"pogod"}`},[e]),a`<header class="heading">
		<div class="title">
			${t&&a`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function B({title:e,aside:t,children:n}){return a`<section class="card">
		${e&&a`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function we({label:e,value:t,note:n,href:o,tone:s}){return a`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function We({tone:e="calm",children:t}){return a`<span class="badge ${e}">${t}</span>`}function re({title:e,children:t}){return a`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function ae({
tone:e,children:t}){return a`<div class="callout ${e}"><${qt} name=${e} /><div>${t}</div></div>`}function ie({of:e}){return e.problem?a`<${ae} tone="bad">${he(e.problem.message)}<//>`:a`<div class="loading"></div>`}
function Oe({at:e}){return e?a`<time datetime=${e} title=${Qe(Z(e))}>${gr(e)}</time>`:Ae}function tn({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return a`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function dc({tags:e}){return e.map(t=>a`<a class="tag" href=${E("jobs",{tag:t})}>${t}</a>`)}function Nn({n:e,href:t,label:n,tone:o}){return e===0?a`<span class="faint">0</span>`:
a`<a class="count ${o??""}" href=${t} aria-label="${N(e)} ${n}">${N(e)}</a>`}function dn({rows:e}){let t=e.filter(([,n])=>n||n===0);return a`<dl class="facts">${t.map(([n,o])=>a`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function yr({label:e,children:t}){return a`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Un({label:e,options:t,param:n,value:o}){return a`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>a`
			<a href=${be({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function Dt({label:e,param:t="match",value:n=""}){let[o,s]=z(n),r=me(0);St(()=>s(i=>i.trim()===n?i:n),[n]),St(()=>()=>clearTimeout(r.current),[]);function l({currentTarget:{value:i}}){s(i),clearTimeout(
r.current),r.current=setTimeout(()=>$o(be({[t]:i.trim(),from:""})),150)}return a`<input type="search" aria-label=${e} placeholder=${e} value=${o} onInput=${l} />`}function Qo(e,t=""){return e.toLowerCase().
includes(t.toLowerCase())}function _o(e){try{return e(localStorage)??null}catch{return null}}var Ul=new URL("icon.svg",import.meta.url).href;function pc({entry:e,overview:t,away:n,onSignOut:o}){let s=me(null);Fe(()=>{let m=s.current?.querySelector("[aria-current]");s.current?.scrollTo((m?.offsetLeft??
0)-100,0)},[e]);let r=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["batches","Batches"],["schedule\
s","Schedules",t?.schedules.failing_total,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:l}=Be,i=r.filter(([
m])=>m!=="batches"||Be.batches),u=Be.name==="anyone"?t?.node.mode:Be.name,f=()=>Xi().then(o,o);return a`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${E("")}>
			<img src=${Ul} alt="" width="24" height="24" />
			<span>${l?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${i.map(([m,$,p,_])=>a`<li>
				<a href=${E(m)} aria-current=${m===e?"page":void 0}>
					<${qt} name=${m||"overview"} />
					${$}
					${!!p&&a`<span class="wrong">${On(p)}<span class="unseen"> ${_}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&a`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${u}${Be.role==="read"&&" \xB7 read only"}</p>
				${l&&/^https?:/.test(l.url)&&a`
					<p><a href=${l.url}>To the application</a></p>
				`}
			</div>
			${Be.session&&a`<button class="link" onClick=${f}>Sign out</button>`}
			<${Mp} />
		</div>
	</nav>`}var Vl="pogod theme",Gl=matchMedia("(prefers-color-scheme: dark)");function mc(e){document.documentElement.dataset.theme=e??(Gl.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var hc=()=>mc(
_o(e=>e.getItem(Vl)));Gl.addEventListener("change",hc);hc();function Mp(){let[,e]=z(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Gl.matches;_o(s=>o?
s.removeItem(Vl):s.setItem(Vl,t)),mc(t),e(t)}return a`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${qt} name="theme" />
	</button>`}function Ke({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter($=>$!==!1),l=me(null),i=me(new Map),u=$=>i.current.get(o($))??i.current.size,f=Jo(l.current)?[...n].sort(($,p)=>u($)-u(p)):n;i.current=
new Map(f.map(($,p)=>[o($),p]));let m=r.map($=>a`
		<th scope="col" class=${$.style} aria-sort=${$.order&&$.order===s?"descending":void 0}>
			${$.order?a`<a href=${be({order:$.order})}>${$.title}</a>`:a`<span>${$.title}</span>`}
		</th>
	`);return a`<table aria-label=${e}>
		<thead>
			<tr>${m}</tr>
		</thead>
		<tbody ref=${l}>
			${f.map($=>a`<tr key=${o($)}>
				${r.map(p=>a`<td class=${p.style}>${p.cell($)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Gn(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Jn({from:e,total:t}){if(t<=it&&e===0)return null;let n=Math.min(e+it,t);return a`<footer>
		<span>${N(Math.min(e+1,n))} to ${N(n)} of ${N(t)}</span>
		<div class="actions">
			${e>0&&a`
				<a class="button" href=${be({from:Math.max(e-it,0)||""})}>Previous</a>
			`}
			${n<t&&a`<a class="button" href=${be({from:n})}>Next</a>`}
		</div>
	</footer>`}function $c({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Pp({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await Ce("POST",ue("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs are still delivered, and can see that it is cancelled\
."];return!n&&!o&&a`
		<${bt} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function gc({params:e}){let t=G(Be.batches?_e("batches",{match:e.match,cursor:e.from}):"",Ne),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:l=>a`<div class="with-badge">
				<a class="row" href=${E("jobs",{tag:l.tag})}>${l.name||l.id}</a>
				<${We} tone=${$c(l)[1]}>${$c(l)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:l=>a`<progress aria-label="${l.progress}% done" max="100" value=${l.progress}></progress>`},{title:"Done",style:"number w8",cell:l=>`${N(l.total-l.
pending)} of ${N(l.total)}`},{title:"Failed",style:"number w5",cell:l=>a`<${Nn} n=${l.failed} tone="bad" label="failed"
				href=${E("jobs",{state:"failed",tag:l.tag})} />`},{title:"Created",style:"number w8 small muted",cell:l=>a`<${Oe} at=${l.created_at} />`},ot()&&{title:"Actions",style:"buttons w7 small",cell:l=>a`<${Pp} batch=${l} />`}];
if(!Be.batches)return a`<${fe} title="Batches" />
			<${B}>
				<${re} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return a`<${fe} title="Batches"><${Dt} label="Find a batch" value=${e.match} /><//>
		<${B}>
			${!n&&a`<${ie} of=${t} />`}
			${n?.length===0&&a`<${re} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&a`
				<${Ke} label="Batches" columns=${s} rows=${n}
					id=${l=>l.id} />
			`}
			${(o||e.from)&&a`<footer>
				<span></span>
				<div class="actions">
					${e.from&&a`<a class="button" href=${be({from:""})}>Newest</a>`}
					${o&&a`<a class="button" href=${be({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Cp=[{title:"Channel",cell:({name:e})=>a`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?a`<span class="faint">${Ae}</span>`:
N(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>N(e)}];function _c({params:e}){let t=G("apps",Ne),n=t.data?.apps??[],o=n.find(({id:m})=>m===e.app)??n.at(0),s=G(o?_e(ue("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Ne),{channels:r,total:l=0,unanswered:i=[]}=s.data??{},u=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&a`
		<${B} title=${o.id} aside="${Y(o.connections,"connection")} · ${Y(o.channels,"channel")}">
			${!r&&a`<${ie} of=${s} />`}
			${r?.length===0&&a`<${re} title=${u}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&a`
				<${Ke} label="Channels" columns=${Cp} rows=${r}
					id=${m=>m.name} />
				${l>r.length&&a`<footer>
					The largest ${r.length} of ${N(l)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return a`<${fe} title="Channels">
			${o&&a`<${Dt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&a`
				<${Un} label="App" param="app" value=${o?.id} options=${n.map(({id:m})=>[m,m])} />
			`}
		<//>
		${!t.data&&a`<${ie} of=${t} />`}
		${t.data&&!o&&a`<${B}>
			<${re} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&a`<${ae} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${f}`}var Es=e=>e.name||e.id;function Ko(){let{data:e}=G("nodes",et*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function bc(){let e=G("nodes",Ee),t=e.data?.nodes;return a`<${fe} title="Cluster" />
		${t?a`
			<${Ep} nodes=${t} />
			<div class="nodes">${t.map(n=>a`<${Ap} key=${n.id} node=${n} />`)}</div>
		`:a`<${ie} of=${e} />`}`}function Ep({nodes:e}){let t=e.filter(l=>l.voter),n=e.filter(l=>!l.up).map(Es),o=t.filter(l=>l.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return a`<${ae} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(l=>l.leader))return a`<${ae} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voters reach each other.
		<//>`;let r=o?`${Y(o,n.length?"more voter":"voter")} may fail.`:"It stops if a further voter fails.";return a`<${ae} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var Jl=(e,t)=>a`<span class=${e?"bad":""}>${t}</span>`;function Op(e){return e===null?Ae:Jl(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${Se(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Ap({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=a`<${We} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,l=[["Last heard",!n&&a`<${Oe} at=${e.
last_heard_at} />`],["Lag",e.lag?Y(e.lag,"entry","entries"):"none"],["Clock",n&&Op(e.clock_offset_ms)],["Round trip",n&&!e.self&&Se(e.round_trip_ms/1e3)],["Free disk",r&&Jl(r.low_space,Wt(r.disk_free_bytes))],
["Data and log",r&&`${Wt(r.file_bytes)} and ${Wt(r.log_bytes)}`],["A sync takes",r&&Jl(r.slow,r.sync_median_ms?Se(r.sync_median_ms/1e3):Ae)],["Sockets",t?.hub&&N(t.hub.connections)],["Up for",t&&zt(t.
started_at)],["Version",t?.version],["Address",e.address],["Id",a`<code>${e.id}</code>`]];return a`<${B} title=${a`${Es(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>a`<${ae} tone="warn">${he(i)}<//>`)}
		${n&&e.error&&a`<${ae} tone="warn">${he(e.error)}<//>`}
		<${dn} rows=${l} />
	<//>`}function wc(e){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let t=new Ql(e);try{let n=t.value(0);return t.atEnd()?n:void 0}catch(n){if(n instanceof SyntaxError)return;throw n}}var Np=new TextDecoder(
"utf-8",{ignoreBOM:!0}),Ql=class{#t;#e=0;constructor(t){this.#t=new TextEncoder().encode(t)}atEnd(){return this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");
switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")==="1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{
kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#l(
t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"object",text:this.#n('"','":'),members:this.#l(t)};case"C:":return{kind:"object",text:this.#n('"',
'":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#l(t){let n=this.#a();this.#s("{");let o=[];for(;o.length<n;){let s=this.value(t+1).text;o.push(
[s.startsWith("\0")?s.slice(s.lastIndexOf("\0")+1):s,this.value(t+1)])}return this.#s("}"),o}#n(t,n){let o=this.#a();this.#s(t);let s=this.#r(o);return this.#s(n),s}#a(){let t=this.#o(":");if(!/^\d{1,9}$/.
test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(
`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Np.decode(this.#t.subarray(this.#e,this.#e+=t))}};var yc="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Rp=new RegExp(yc,
"i"),Lp=new RegExp(`(?:${yc})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),vr="\u2022\u2022\u2022\u2022\u2022\u2022",Os=e=>Rp.test(e);function kr(e){
let t=Lp.exec(e);return t?e.slice(0,t.index+t[0].length)+vr:e}function As(e){return kc(e)??wc(e)??{kind:"string",text:e}}function vc(e){return kc(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}function wo(e){
return e.kind==="string"?As(e.text):e}function kc(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?{kind:"literal",text:s?.
source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function bo(e,t){return e?.members?.find(([n])=>n===t)?.[1]}function Yo({
payload:e,attempts:t,max_attempts:n=0}){let o=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var qp=new RegExp("^(?:job|connection|queue|delay|afterCommit|midd\
leware|chain\\w+|batchId|messageGroup|deduplicator|tries|timeout|backoff)$"),xc='{"messenger":1,';function Dp(e){let t=/^"(?:php|body)":"(?:[^"\\]|\\.)*"/.exec(e.slice(xc.length))?.[0],n=As(`{${t??""}\
}`),[o,s]=[bo(n,"php"),bo(n,"body")];return(o?bo(wo(o),"message"):s&&wo(s))??{kind:"string",text:""}}function xr(e){let t=e.startsWith(xc)?Dp(e):As(e);if(!t.members)return kr(t.text.slice(0,400)).slice(
0,200);let n=bo(bo(t,"data"),"command"),s=(n?(wo(n).members??[]).filter(([r])=>!qp.test(r)):t.members).filter(([,r])=>r.text!=="null");return Sc(s,0).slice(0,200)}function Sc(e,t){return e.slice(0,8).
map(([o,s])=>Os(o)?`${o}: ${vr}`:/^\d+$/.test(o)?Kl(wo(s),t):`${o}: ${Kl(wo(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Kl(e,t){let n=l=>l.slice(l.lastIndexOf("\\")+1);if(!e.members)return kr(
e.text.slice(0,400)).slice(0,80);let[o,s]=[bo(e,"class"),bo(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Kl(s,t)}`;if(e.text)return n(e.text);let r=t<2?Sc(e.members,t+1):
"\u2026";return e.kind==="list"?`[${r}]`:`{${r}}`}var Fp=10*365*86400;function Sr({awaits:e,due_at:t,pushed_at:n}){return e?.kind==="signal"&&!!t&&Z(t)-Z(n)>=Fp}function Yl(e){return e.filter(t=>t.ended_at&&(t.kind!=="signal"||t.timed_out))}function Tc(e){
let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${N(e.length-5)} more`),new Intl.ListFormat("en-GB").format(n)}var Ns=e=>e.ended_at??e.started_at??"";function Mc(e,t){
let n=Array.from({length:t.length+1},()=>[]);for(let o of e.toSorted((s,r)=>Z(Ns(s))-Z(Ns(r)))){let s=Z(Ns(o)),r=t.findIndex(l=>o.ended_at?l>=s:l>s);n[r<0?t.length:r].push(o)}return n}function Vt({title:e,at:t,tone:n="calm",children:o}){return a`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&a`<span class="muted">${Qe(Z(t))} · <${Oe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Tr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?a`by the job <a href=${kt(e)}>${n?a`<${tn} name=${n} />`:e.id}</a>`:t==="schedule"?a`by the schedule <a href=${E(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":a`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}var Pc=100,Ip=600;function Zo({value:e,depth:t=0}){let[n,o]=z(Pc),{members:s}=e;if(!s)return a`<${Cc} value=${e} />`;let r=t<4&&s.length<=24,l=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Pc);return a`<ul>
		${s.slice(0,n).map(([u,f])=>a`
			<${jp} name=${u} value=${f} depth=${t} open=${r&&u!==l} />
		`)}
		${s.length>n&&a`<li>
			<button class="link" onClick=${i}>${N(s.length-n)} more</button>
		</li>`}
		${s.length===0&&a`<li class="muted">empty</li>`}
	</ul>`}function jp({name:e,value:t,depth:n,open:o}){let s=gt(()=>wo(t),[t]),[r,l]=z(o&&(n<2||(s.members?.length??0)<=8)),[i,u]=z(!1),f=a`<bdi class="name">${e}</bdi>`;if(Os(e)&&!i&&s.text!=="null")return a`<li>
			${f} ${vr} <button class="link" aria-label="Show ${e}" onClick=${()=>u(!0)}>Show</button>
		</li>`;if(!s.members)return a`<li>${f} <${Cc} value=${s} revealed=${i} /></li>`;let m=Y(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?a`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:a`<li>
		<details open=${r} onToggle=${p=>l(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||m}</span></summary>
			${r&&a`<${Zo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Cc({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=z(!1),r=t.slice(0,Ip),l=o?t:n?r:kr(r);return a`<bdi class=${e}>${l||'""'}</bdi>
		${l!==t&&a`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Ec=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Rs=e=>Ec.get(e)?.label??e,Mr=e=>/concurrency|rate/.test(e)?`${Rs(e)} limit`:Rs(e),Qn=e=>Ec.get(e)?.cause??(e||
"a free process");function Kn({label:e,of:t,style:n,...o}){return ot()?a`<button class=${n} aria-label="${e} ${t}" onClick=${()=>go(r=>a`<${Hp} ...${o} close=${r} />`)}>${e}</button>`:null}function Hp({title:e,verb:t,act:n,
children:o,close:s}){let[r,l]=z(!1),[i,u]=z("");async function f(m){if(m.preventDefault(),r)return;let $=m.target,p=Object.fromEntries([...new FormData($)].map(([_,y])=>[_,String(y).trim()]));l(!0);try{
let _=await n(p);zl(typeof _=="string"?{text:_}:_),$.isConnected&&s()}catch(_){let y=he(nt(_).message);$.isConnected?u(y):zl({text:y,bad:!0})}l(!1),Uo()}return a`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&a`<div role="alert"><${ae} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Rn({label:e,children:t}){return a`<label class="field"><span>${e}</span>${t}</label>`}var Bp=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ls(){let[e,t]=z("900");return a`<${Rn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Bp.map(o=>a`<option value=${o}>${Tt(o)}</option>`)}
		</select>
	<//>`}function Oc({state:e,stopping:t,step_count:n}){return n!==void 0&&e!=="completed"&&!t}function Zl({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?n.name:"";async function l({name:i,
value:u}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,m=await Ce("POST",ue("queues",t,"signals"),Wp(e,f,u));return m.duplicate?`The job has the signal \u201C${f}\u201D already, and keeps its first value.`:
m.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return a`<${Kn} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${l}>
		<${Rn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Rn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Wp(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new En(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Xl({steps:e,step_count:t=0}){return(e?Yl(e).length:t)>0}function Ac({job:{id:e,steps:t},retry:n,style:o}){let s=t?a`<bdi>${Tc(Yl(t))}</bdi>`:"all that it has fini\
shed";return a`<${Kn} label="Retry…" of="job ${e}" style=${o} title="Retry job ${e}?" verb="Retry"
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
	<//>`}function Nc({kind:e,name:t}){return e==="sleep"?["End the sleep now?",`The sleep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times\
 out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var zp={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Pr({job:{state:e,stopping:t,stopped:n}}){return t||n?a`<${We} tone="warn">${n?"Stopped":"Stopping"}<//>`:a`<${We} tone=${zp[e]}>${An[e]}<//>`}
function Rc({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(kt(await Ce("POST",ue("queues",o,"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),l=s?"It starts from the beginning\
, and repeats what it did before it was stopped.":"It has succeeded, and will do all its work a second time. It also counts again for a batch or a chain.",i=Xl(e)?" All its steps run again, and push t\
heir jobs again. It keeps its signals.":"";return a`<${bt} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,l+i,"Cancel"]} />`}function Cr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:l,
awaits:i}=e,u=async(v="retry")=>{let P=await Ce("POST",ue("queues",s,"failed",o,v));return n?.(kt(P)),{text:"Retried as a new job.",href:n?void 0:kt(P)}},f=async()=>(await Ce("POST",ue("queues",s,"job\
s",o,"run")),{text:"The job is ready, and runs when a process is free."}),m=async()=>{let v=await Ce("DELETE",ue("queues",s,r==="failed"?"failed":"jobs",o));return v.stopping||n?.(),{text:v.stopping?"\
The job was asked to stop.":"Deleted the job."}},$=t?`job ${o}`:void 0,p=t?"small":"primary",_=r==="reserved"?"Stop":"Delete",y=r==="reserved"?"It is interrupted, and not tried again.":"This cannot be\
 undone.",x=Xl(e)?a`<${Ac} job=${e} style=${p} retry=${u} />`:a`<${bt} verb="Retry" of=${$} style=${p} act=${u} />`,T=i?.kind==="signal",A=r==="delayed"&&!(T&&t);return a`${r==="failed"&&x}
		${T&&a`<${Zl} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${p} />`}
		${A&&a`<${bt} verb="Run now" of=${$} style=${T?"":p} act=${f}
			ask=${i?Nc(i):void 0} />`}
		${!T&&!t&&Oc(e)&&a`<${Zl} job=${e} label="Send a signal…" />`}
		${r!=="completed"&&!l&&a`
			<${bt} verb=${_} of=${$} style=${t?"plain":""} act=${m}
					ask=${[`${_} job ${o}?`,y]}>
				${t?a`<${qt} name="delete" />`:void 0}
			<//>
		`}`}function Lc({job:{queue:e,id:t},take:n}){let o=ue("queues",e,"jobs",t);return a`<div class="running">
		<${Vp} path="${o}/stack" take=${n} />
		<${Qp} path="${o}/output" />
	</div>`}function Vp({path:e,take:t}){let[n,o]=z(Number(t)),[s,r]=z({request:0});St(()=>{if(n===0)return;let p=new AbortController;return kn(e,p.signal).then(_=>r({request:n,stack:_}),_=>p.signal.aborted||
r({request:n,problem:nt(_).message})),()=>p.abort()},[e,n]);let{stack:l,problem:i}=s,u=s.request!==n,f=i??l?.unavailable,$=a`<button class="small" aria-disabled=${u} onClick=${()=>u||o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return a`<${B} title="Where it is now" aside=${$}>
		<div class="inside" aria-live="polite" aria-busy=${u}>
			${s.request===0&&a`<p class="muted">
				${u?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&a`<${ae} tone="warn">There is no stack: ${f}.<//>`}
			${l&&!f&&a`<${Up} stack=${l} />`}
		</div>
		${l&&!f&&a`<${Gp} stack=${l} />`}
	<//>`}var qc=({file:e})=>e!==""&&!e.includes("/vendor/");function Up({stack:{frames:e,at:t,approximate:n}}){let o=e.find(qc)??e.find(({file:r})=>r),s=o&&a`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return a`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${Oe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Gp({stack:{frames:e,cut:t}}){return a`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>a`<li class=${qc(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&a`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&a`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var Jp=8;function Qp({path:e}){let{data:t,problem:n}=G(e,Ee),o=t?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),s=me(null),r=me(!0);Fe(()=>{r.current&&s.current?.scrollTo(0,s.current.scrollHeight)},
[o]);let l=()=>{let{scrollHeight:u=0,scrollTop:f=0,clientHeight:m=0}=s.current??{};r.current=u-f-m<Jp},i=t?t.unavailable&&`No output can be shown: ${t.unavailable}`:n?.message;return a`<${B} title="Output so far"><div class="inside">
		${o?a`<pre ref=${s} onScroll=${l} tabindex="0" role="group"
				aria-label="Output so far">${o}</pre>`:a`<p class="muted">${i?he(i):t&&"It has printed nothing yet."}</p>`}
	</div><//>`}var qs=5,Kp=100,Yp=4096;function Dc({name:e}){return a`<bdi class="step-name">${e}</bdi>`}function Ds({awaits:{kind:e,name:t}}){return a`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${Dc} name=${t} />`}
function ea({job:e}){return!e.due_at||Sr(e)?"without a time-out":a`until ${Qe(Z(e.due_at))} (<${Oe} at=${e.due_at} />)`}function Fc({steps:e}){let[t,n]=z(!1),o=l=>l.map(i=>a`<${Zp} key="${i.kind} ${i.
name}" step=${i} />`),s=e.length>3*qs,r=e.slice(qs);return a`${o(e.slice(0,qs))}
		${s&&a`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${Y(r.length-qs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-qs):r)}`}function Zp({step:e}){let[t,n]=Xp(e),o=a`<span class="muted">${t}</span> <${Dc} name=${e.name} />`;return a`<${Vt} title=${o} at=${Ns(e)} tone="${n} step">
		<p class="muted">${em(e)}${e.sent_by&&a`, sent <${Tr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&a`<${tm} step=${e} text=${e.result} />`}
		${e.pushed_count>0&&a`<${nm} step=${e} />`}
	<//>`}function Xp({kind:e,ended_at:t,timed_out:n}){return e==="step"?["Step","good"]:e==="sleep"?["Sleep",t?"calm":"warn"]:t&&!n?["Signal","accent"]:["No signal","warn"]}function em({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step")return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=Se(Z(n)-Z(t)),l=!o||Z(n)<Z(o)?", ended early \
by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${l}`:s?`timed out after ${r}${l}`:`came after a wait of ${r}`}function tm({step:{kind:e,name:t},text:n}){let[o,s]=z(!1),r=e==="signal"?"Va\
lue":"Result",l=n.length>Yp||Os(t),i=gt(()=>l&&!o?void 0:vc(n),[n,l&&!o]),u=gt(()=>l||!i?.members?Wt(new Blob([n]).size):xr(n)||"empty",[n,l]);return i&&!l&&!i.members&&n.length<=Kp?a`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Zo} value=${i} /></span>
		</p>`:a`<details class="result" onToggle=${m=>s(m.currentTarget.open)}>
		<summary>${r} <bdi>${u}</bdi></summary>
		${o&&a`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Zo} value=${i} />
		</div>`}
	</details>`}function nm({step:{pushed:e,pushed_count:t}}){return a`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>a`<a class="tag" href=${kt(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&a`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&a`<span> and ${N(t-e.length)} more</span>`}
	</p>`}var om=65536,sm=262144,rm=256;function Ic({payload:e,state:t,steps:n=[]}){return e.length>om?et*4:n.reduce((s,r)=>s+rm+(r.result?.length??0),0)<=sm?Ee:t==="ready"||t==="reserved"?Ne:et}function jc({params:{
queue:e="",id:t="",stack:n}}){let[o,s]=z(Ee),r=G(ue("queues",e,"jobs",t),o),l=Ko(),{data:i,problem:u}=r,f=gt(()=>new Blob([i?.payload??""]).size,[i?.payload]);if(i&&Ic(i)!==o&&s(Ic(i)),!i||u?.status===
404){let T=a`<${B}>
			<${re} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${E("jobs",{queue:e})}>the other jobs of ${e}</a>.
			<//>
		<//>`;return a`<${fe} title="Job ${t}" above=${["Jobs",E("jobs")]} />
			${u?.status===404?T:a`<${ie} of=${r} />`}`}let m=E("jobs",{queue:e,state:i.state}),$=[i.stopped?`Jobs of ${e}`:`${An[i.state]} in ${e}`,m],p=a`<${Pr} job=${i} />`,_=f>=i.payload_bytes,y=location.hash,
x=T=>{location.hash===y&&$o(T??m)};return a`<${fe} title=${i.name||`Job ${i.id}`} above=${$} badge=${p}>
			<${Cr} job=${i} onGone=${x} />
			${i.state==="completed"&&_&&a`<${Rc} job=${i} onGone=${x} />`}
		<//>
		${i.id!==t&&a`<${ae} tone="calm">
			Job <code>${t}</code> was retried. This is its newest job, <code>${i.id}</code>.
		<//>`}
		${i.awaits&&a`<${ae} tone="calm"><${Ds} awaits=${i.awaits} /> <${ea} job=${i} />.<//>`}
		${i.state==="reserved"&&a`
			<${Lc} key="${i.id} ${i.reserved_at}" job=${i} take=${!!n} />
		`}
		<div class="job">
			<${B} title="Time line"><${um} job=${i} nameOf=${l} /><//>
			<div class="stack">
				<${B} title="Details"><${lm} job=${i} /><//>
				<${am} job=${i} kept=${f} />
			</div>
		</div>`}function lm({job:e}){return a`<${dn} rows=${[["Id",a`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&a`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by \
an admin"],["Name",e.name&&a`<a href=${E("name",{name:e.name})}><${tn} name=${e.name} /></a>`],["Queue",a`<a href=${E("queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&a`
			<a href=${E("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Tags",e.tags.length>0&&a`<div class="tags"><${dc} tags=${e.tags} /></div>`],["Priority",e.priority],["Attempts",Yo(e)?`${e.attempts} of ${Yo(e)}`:e.attempts],["At most once",e.at_most_once&&"ye\
s"],["Time-out",e.timeout&&Se(e.timeout)],["Back-off",e.backoff?.map(Se).join(", ")],["Expires",e.expires_at&&a`<${Oe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}function am({job:{payload:e,
payload_bytes:t},kept:n}){let[o,s]=z(!1),r=gt(()=>As(e),[e]),l=a`${n<t?`the first ${Wt(n)} of ${Wt(t)}`:Wt(t)}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return a`<${B} title="Payload" aside=${l}>
		${n<t&&a`<${ae} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?a`<${yr} label="Payload">${e}<//>`:a`<div class="tree"><${Zo} value=${r} /></div>`}
	<//>`}var im=new Map([["acked",["succeeded","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["relea\
sed",["was released","warn"]],["postponed",["was postponed","calm"]],["unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[Hc,cm]=[
-1/0,1/0];function um({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},l=(m,$)=>[m.id===e.original_id?Hc:Z(m.pushed_at),a`<${pm} key=${m.id} job=${e} of=${m} before=${$} />`],
i=[...ta(e.trail_omitted,"earlier job"),...n.flatMap((m,$)=>[l(m,n[$-1]),...mm(m,r)]),l(e,n.at(-1)),...fm(e,r)],u=o.filter(({kind:m,name:$})=>m!==s?.kind||$!==s.name),f=Mc(u,i.map(([m])=>m));return a`<ol class="timeline">
		${f.flatMap((m,$)=>[m[0]&&a`<${Fc} key="${m[0].kind} ${m[0].name}" steps=${m} />`,i[$]?.[1]])}
	</ol>`}function ta(e,t){return e>0?[[Hc,a`<${Vt} title="${Y(e,t)}, not kept" />`]]:[]}function fm(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),l=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),u=ta(l,"earlier attempt");for(let[f,m]of n.entries()){let $=n[f-1]?.ended_at??(l?void 0:e.pushed_at),p=m===r?{...m,reason:i?e.reason:m.reason,output:e.output||m.output}:m;u.push(
[Z(m.ended_at),a`
			<${Bc} key="${e.id} ${f}" ...${t} open=${m===r} after=${$} attempt=${p} />
		`])}return o==="failed"&&s&&u.push([Z(s),a`<${Vt} title="Given up" at=${s} tone="bad">
			${!i&&a`<${Fs} text=${e.reason} open />`}
		<//>`]),[...u,[cm,a`<${dm} job=${e} nameOf=${t.nameOf} />`]]}function dm({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:l,name:i})=>l===o.kind&&i===o.name)?.started_at,r=a`<span class="muted"><${Ds} awaits=${o} /></span>`;
return a`<${Vt} title=${r} at=${s} tone="accent">
			<p class="muted"><${ea} job=${e} /></p>
		<//>`}return n==="ready"?a`<${Vt} title="Waits for ${Qn(e.waits_for)}" tone="accent" />`:n==="delayed"?a`<${Vt} title="Due" at=${e.due_at} tone="accent" />`:n==="reserved"&&a`
		<${Vt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${zt(e.reserved_at??e.pushed_at)}, in ${e.worker} on ${t(e.reserved_by)}
			</p>
		<//>
	`}function pm({job:e,of:{id:t,pushed_at:n},before:o}){let s=a`as job <code>${t}</code> `;if(t===e.original_id)return a`<${Vt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Tr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return a`<${Vt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function mm(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),l=ta(s,"attempt");for(let[i,u]of n.entries())l.push([Z(u.ended_at),a`
			<${Bc} key="${e.id} ${i}" ...${t} open=${!1} attempt=${u}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&l.push([Z(e.ended_at),a`<${Vt} title="Given up" at=${e.ended_at} tone="bad">
			${!r&&a`<${Fs} text=${o} />`}
		<//>`]),l}function Bc({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?sc(e.output):void 0,{reason:l,output:i}=r?.reason?r:e,[u,f]=im.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],m=Se(Z(e.ended_at)-Z(e.started_at)),$=e.outcome==="postponed"&&", and does not count",p=$&&s.find(x=>x.started_at===e.ended_at),_=p?p.kind==="sleep"?"went to sleep":"began to wait":u,y=t&&!s.some(
x=>x.started_at)?Z(e.started_at)-Z(t):0;return a`<${Vt} title="Attempt ${e.attempt} ${_}" at=${s.length?e.ended_at:e.started_at}
			tone=${f}>
		<p class="muted">
			${y>=1&&`began ${Tt(y)} later, `}ran ${m} in ${e.worker} on ${o(e.node)}${$}
		</p>
		<${Fs} text=${l} open=${n} />
		<${na} text=${i} open=${n} />
	<//>`}function Fs({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return a`${n&&a`<p class="why">${n}</p>`}
		${s&&a`<details open=${t}>
			<summary>Stack trace</summary>
			<${yr} label="Stack trace">${s}<//>
		</details>`}`}function na({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&a`<details open=${t}>
		<summary>Output</summary>
		<${yr} label="Output">${n}<//>
	</details>`}function Yn(e){let[t,n]=z(!1),o=G(e?_e("jobs/reasons",e):"",t?300:Ne);return St(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function Zn({polled:e,filter:t,most:n=6}){let[o,s]=z(!1),
{reasons:r=[],complete:l=!0,other:i=0}=e.data??{},u=[{title:"Reason",cell:({key:m,label:$})=>a`<a class="row two-lines whole" title=${fn($)}
					href=${E("jobs",{state:"failed",...t,reason:m})}>
				${fn($)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:m=>a`<${Oe} at=${m.newest_at} />`},{title:"Jobs",style:"number w6",cell:m=>a`<b class="bad">${N(m.count)}</b>`}],f=r.length>n&&a`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${Y(r.length,"reason")}`}
	</button>`;return a`<${B} title="Failures by reason" aside=${l?f:"Still counting\u2026"}>
		${!e.data&&a`<${ie} of=${e} />`}
		${e.data&&r.length===0&&l&&a`<${re} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&a`
			<${Ke} label="Failures by reason" columns=${u} rows=${o?r:r.slice(0,n)}
				id=${m=>m.key} />
		`}
		${i>0&&a`<footer>And ${Y(i,"job")} with rarer reasons.</footer>`}
	<//>`}var hm=["reasons","messages","names","queues"],$m=1e3,gm=5,Wc=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function zc(e,t){for(let n of hm){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<$m)&&o.set(s,(o.get(s)??0)+r)}}function Vc({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return fn(n)}function Uc({contents:e,total:t,ofGroup:n}){let o=l=>fn(l)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return a`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${oa} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${oa} title="Names" shares=${e.names} total=${t}
			show=${l=>l||"No name"} />
		<${oa} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function oa({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((l,i)=>i[1]-l[1]).slice(0,gm),r=s.reduce((l,[,i])=>l-i,n);return a`<h3>${e}</h3>
		<ul>
			${s.map(([l,i])=>a`<li><b>${N(i)}</b> <bdi>${o(l)}</bdi></li>`)}
			${r>0&&a`<li class="muted"><b>${N(r)}</b> <span>more</span></li>`}
		</ul>`}function Er(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var Gc=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(Z(e));function Jc(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":Gc(e)?Qe(Z(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var _m=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function Qc({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Qe(Z(t))}`,l=()=>go(i=>a`<${bm} filter=${e} close=${i} />`);return a`<div class="period">
		<div class="choice" role="group" aria-label="${Er(s)} when">
			${_m.map(([i,u])=>a`<a href=${be({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${u}</a>`)}
		</div>
		<button class="link" onClick=${l}>Other times…</button>
		${n==="reload"&&a`<a href=${be({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function sa(e=""){if(!Gc(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function bm({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),l=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),Go(be({since:l("since"),before:l("before")}))}let o=sa(new Date().toISOString());return a`<form onSubmit=${n}>
		<h2 id="question">${Er(e.state)} when?</h2>
		<${Rn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${sa(e.since)} />
		<//>
		<${Rn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${sa(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Kc={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},Yc={...Object.fromEntries(Object.keys(Kc).map(e=>[e,null])),state:Object.keys(An),unnamed:["1","true"]};function Or(e,t){return Object.entries(Kc).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Er(e.state)} ${o}`,value:Jc(s)};let r=An[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function ra(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Is={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step."},Zc={...Is,effect:"Each becomes a new \
job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},Xc={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay \
ends now. That ends a sleep too, and a wait for a signal times out."},Ar={path:"jobs/delete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone.",danger:!0},wm={...Ar,verb:"St\
op",doing:"Stopping",done:"Stopped",effect:"They are interrupted, and not tried again."},ym=new Map([["failed",[Is,Ar]],["delayed",[Xc,Ar]],["ready",[Ar]],["reserved",[wm]]]);function eu({filter:e,reason:t}){
return ot()?ym.get(e.state)?.map(n=>{let o=()=>go(s=>a`
			<${km} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return a`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===Xc?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function vm(e){let t={matched:0,until:"",contents:Wc(),share:0,done:0,skipped:0},[n,o]=z({phase:"counting",filter:e,...t}),s=me(!1);async function r(){let u=Object.keys(e).some(m=>m!==
"queue"&&m!=="state")?1:"",f=n;try{for(let m="",$=0;m!==null&&!s.current;){let p=await kn(_e("jobs/count",{...f.filter,contents:u,cursor:m}));[m,$]=[p.next_cursor,$+p.scanned],p.contents&&zc(f.contents,
p.contents);let{since:_,before:y}=p;f={...f,filter:{...f.filter,..._&&{since:_},...y&&{before:y}},matched:f.matched+p.count,until:f.until||(p.until??""),share:$/(p.total||1)},o({...f,phase:m===null?"a\
sking":"counting"})}}catch(m){o({...f,phase:"asking",matched:0,problem:nt(m)})}}async function l(u){let f={...n,phase:"acting"},m="";try{for(;m!==null&&!s.current;){o(f);let $={...f.filter,...u.options,
until:f.until,...m&&{cursor:m}},p=await Ce("POST",u.path,$);m=p.next_cursor,f={...f,done:f.done+p.count,skipped:f.skipped+(p.skipped??0)}}}catch($){let p=nt($);f={...f,done:f.done+p.count,problem:p}}o(
{...f,phase:"ended",stopped:m!==null}),Uo()}let i=()=>void(s.current=!0);return Fe(()=>(r(),i),[]),{progress:n,act:l,halt:i}}function km({deed:e,filter:t,reason:n,close:o}){let[s,r]=z(e),{progress:l,act:i,
halt:u}=vm(t),{phase:f,matched:m,done:$,skipped:p,stopped:_,problem:y}=l,x=Y(m,"job"),T=f==="asking"&&m>0,A={...l.filter,queue:t.queue??"all queues"},v=Or(A,Vc(l.contents)||n),P=me(null);Fe(()=>void(f===
"acting"&&P.current?.focus()),[f]);let M={counting:"Counting\u2026",asking:m?`${s.verb} ${x}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${x}\u2026`,ended:`${s.done} ${Y($,
"job")}`}[f],J=p?", or had a unique key that is taken":"",R=$<m?`The other ${Y(m-$,"job")} had changed meanwhile${J}.`:"",te={counting:`${x} so far.`,asking:m?`${s.effect} Jobs that come after this co\
unt are left alone.`:"",acting:`${Y($,"job")} so far. It goes on while this stays open.`,ended:_?`It ended before all ${x} were done.`:R}[f];return a`<h2 id="question" aria-live="polite">${M}</h2>
		<${dn} rows=${v.map(({label:Q,value:ne})=>[Q,a`<bdi>${ne}</bdi>`])} />
		${T&&l.contents.queues.size>0&&a`
			<${Uc} contents=${l.contents} total=${m} ofGroup=${!!t.reason} />
		`}
		<p>${te}</p>
		${T&&e===Is&&a`<label class="option">
			<input type="checkbox" checked=${s===Zc}
				onChange=${()=>r(s===Is?Zc:Is)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&a`<progress aria-label="Counted" value=${l.share}></progress>`}
		${f==="acting"&&a`<progress aria-label=${s.done} value=${($+p)/m}></progress>`}
		${y&&a`<${ae} tone="bad">${he(y.message)}<//>`}
		<div class="actions">
			<button ref=${P} onClick=${f==="acting"?u:o}>
				${f==="acting"?"Stop here":T||f==="counting"?"Cancel":"Close"}
			</button>
			${T&&a`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${x}
			</button>`}
		</div>`}var tu=6,la=100;function nu({queue:{queue:e,groups:t,limits:n}}){let[o,s]=z(!1),r=_e(ue("queues",e,"groups"),{limit:o?la:tu}),l=G(t>0?r:"",Ne),{groups:i=[],total:u=0}=l.data??{},f=me(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let m=u>tu&&a`<span>${Y(u,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":u>la?`Show ${N(la)}`:"Show all"}
		</button>`;return a`<${B} title="Largest groups" aside=${m}>
		${t>0&&!l.data?a`<${ie} of=${l} />`:i.length===0&&a`<${re} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&a`<${xm} queue=${e} groups=${i} />`}
	<//>`}function xm({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>a`<div class="with-badge">
					<a class="row" href=${E("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${Tt(Z(s)-un())}`:Mr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>a`<${Nn} n=${s} label="ready in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Running",style:"number w6 small",cell:({group:o,reserved:s})=>a`<${Nn} n=${s} label="running in ${o}"
				href=${E("jobs",{queue:e,group:o,state:"reserved"})} />`},ot()&&{title:"Actions",style:"buttons w7",cell:o=>a`<${aa} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return a`<${Ke} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function aa({queue:e,group:t,held:n,style:o}){let s=async()=>(await Ce("POST",ue("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?a`<${bt} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
a`<${Kn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async l=>(await Ce("POST",ue("queues",e,"pause"),{group:t,for:Number(l.for)}),`The group ${t} is held for ${Tt(Number(l.for))}\
.`)}
			title=${a`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ls} />
	<//>`}var Sm="uplot",Tm="u-hz",Mm="u-vt",Pm="u-title",Cm="u-wrap",Em="u-under",Om="u-over",Am="u-axis",ko="u-off",Nm="u-select",Rm="u-cursor-x",Lm="u-cursor-y",qm="u-cursor-pt",Dm="u-legend",Fm="u-live",Im="\
u-inline",jm="u-series",Hm="u-marker",ou="u-label",Bm="u-value",Hs="width",Bs="height";var su="bottom",Xo="left",ia="right",Sa="#000",ru=Sa+"0",ca="mousemove",lu="mousedown",ua="mouseup",au="mouseenter",iu="mouseleave",cu="dblclick",Wm="resize",zm="scroll",uu="change",Dr="dppxchange",Ta="\
--",ls=typeof window<"u",ha=ls?document:null,ts=ls?window:null,Vm=ls?navigator:null,ke,Nr;function $a(){let e=devicePixelRatio;ke!=e&&(ke=e,Nr&&_a(uu,Nr,$a),Nr=matchMedia(`(min-resolution: ${ke-.001}d\
ppx) and (max-resolution: ${ke+.001}dppx)`),xo(uu,Nr,$a),ts.dispatchEvent(new CustomEvent(Dr)))}function Ut(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function ga(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function ze(e,t,n){e.style[t]=n+"px"}function pn(e,t,n,o){let s=ha.createElement(e);return t!=null&&Ut(s,t),n?.insertBefore(s,o),s}function nn(e,t){return pn("div",e,t)}var fu=new WeakMap;
function xn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",l=fu.get(e);r!=l&&(e.style.transform=r,fu.set(e,r),t<0||n<0||t>o||n>s?Ut(e,ko):ga(e,ko))}var du=new WeakMap;function pu(e,t,n){let o=t+n,s=du.
get(e);o!=s&&(du.set(e,o),e.style.background=t,e.style.borderColor=n)}var mu=new WeakMap;function hu(e,t,n,o){let s=t+""+n,r=mu.get(e);s!=r&&(mu.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ma={passive:!0},Um={...Ma,capture:!0};function xo(e,t,n,o){t.addEventListener(e,n,o?Um:Ma)}function _a(e,t,n,o){t.removeEventListener(e,n,
Ma)}ls&&$a();function mn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Gt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Wu(e){return(n,o,s)=>{let r=-1,l=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){l=i;break}return[r,l]}}var zu=e=>e!=null,Vu=e=>e!=null&&e>0,jr=Wu(zu),Gm=Wu(Vu);function Jm(e,t,n,o=0,s=!1){let r=s?Gm:jr,l=s?
Vu:zu;[t,n]=r(e,t,n);let i=e[t],u=e[t];if(t>-1)if(o==1)i=e[t],u=e[n];else if(o==-1)i=e[n],u=e[t];else for(let f=t;f<=n;f++){let m=e[f];l(m)&&(m<i?i=m:m>u&&(u=m))}return[i??Re,u??-Re]}function Hr(e,t,n,o){
let s=_u(e),r=_u(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let l=n==10?Ln:Uu,i=s==1?Gt:on,u=r==1?on:Gt,f=i(l(ut(e))),m=u(l(ut(t))),$=ns(n,f),p=ns(n,m);return n==10&&(f<0&&($=Le($,-f)),m<0&&(p=Le(p,-m))),
o||n==2?(e=$*s,t=p*r):(e=Ku(e,$),t=Br(t,p)),[e,t]}function Pa(e,t,n,o){let s=Hr(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var Ca=.1,$u={mode:3,pad:Ca},zs={pad:0,soft:null,mode:0},Qm={min:zs,max:zs};
function Fr(e,t,n,o){return Wr(n)?gu(e,t,n):(zs.pad=n,zs.soft=o?0:null,zs.mode=o?3:0,gu(e,t,Qm))}function ye(e,t){return e??t}function Km(e,t,n){for(t=ye(t,0),n=ye(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function gu(e,t,n){let o=n.min,s=n.max,r=ye(o.pad,0),l=ye(s.pad,0),i=ye(o.hard,-Re),u=ye(s.hard,Re),f=ye(o.soft,Re),m=ye(s.soft,-Re),$=ye(o.mode,0),p=ye(s.mode,0),_=t-e,y=Ln(_),x=At(ut(e),
ut(t)),T=Ln(x),A=ut(T-y);(_<1e-24||A>10)&&(_=0,(e==0||t==0)&&(_=1e-24,$==2&&f!=Re&&(r=0),p==2&&m!=-Re&&(l=0)));let v=_||x||1e3,P=Ln(v),M=ns(10,Gt(P)),J=v*(_==0?e==0?.1:1:r),R=Le(Ku(e-J,M/10),24),te=e>=
f&&($==1||$==3&&R<=f||$==2&&R>=f)?f:Re,Q=At(i,R<te&&e>=te?te:hn(te,R)),ne=v*(_==0?t==0?.1:1:l),V=Le(Br(t+ne,M/10),24),O=t<=m&&(p==1||p==3&&V>=m||p==2&&V<=m)?m:-Re,se=hn(u,V>O&&t<=O?O:At(O,V));return Q==
se&&Q==0&&(se=100),[Q,se]}var Ym=new Intl.NumberFormat(ls?Vm.language:"en-US"),Ea=e=>Ym.format(e),Jt=Math,qr=Jt.PI,ut=Jt.abs,Gt=Jt.floor,ct=Jt.round,on=Jt.ceil,hn=Jt.min,At=Jt.max,ns=Jt.pow,_u=Jt.sign,
Ln=Jt.log10,Uu=Jt.log2,Zm=(e,t=1)=>Jt.sinh(e)*t,fa=(e,t=1)=>Jt.asinh(e/t),Re=1/0;function bu(e){return(Ln((e^e>>31)-(e>>31))|0)+1}function ba(e,t,n){return hn(At(e,t),n)}function Gu(e){return typeof e==
"function"}function de(e){return Gu(e)?e:()=>e}var Xm=()=>{},Ju=e=>e,Qu=(e,t)=>t,eh=e=>null,wu=e=>!0,yu=(e,t)=>e==t,th=/\.\d*?(?=9{6,}|0{6,})/gm,So=e=>{if(Zu(e)||eo.has(e))return e;let t=`${e}`,n=t.match(
th);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${So(s)}e${r}`}return Le(e,o)};function yo(e,t){return So(Le(So(e/t))*t)}function Br(e,t){return So(on(
So(e/t))*t)}function Ku(e,t){return So(Gt(So(e/t))*t)}function Le(e,t=0){if(Zu(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ct(o)/n}var eo=new Map;function Yu(e){return((""+e).split(".")[1]||
"").length}function Us(e,t,n,o){let s=[],r=o.map(Yu);for(let l=t;l<n;l++){let i=ut(l),u=Le(ns(e,l),i);for(let f=0;f<o.length;f++){let m=e==10?+`${o[f]}e${l}`:o[f]*u,$=(l>=0?0:i)+(l>=r[f]?0:r[f]),p=e==
10?m:Le(m,$);s.push(p),eo.set(p,$)}}return s}var Vs={},Oa=[],os=[null,null],Xn=Array.isArray,Zu=Number.isInteger,nh=e=>e===void 0;function vu(e){return typeof e=="string"}function Wr(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function oh(e){return e!=null&&typeof e=="object"}var sh=Object.getPrototypeOf(Uint8Array),Xu="__proto__";function ss(e,t=Wr){let n;if(Xn(e)){let o=e.
find(s=>s!=null);if(Xn(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=ss(e[s],t)}else n=e.slice()}else if(e instanceof sh)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Xu&&(n[o]=ss(e[o],
t))}else n=e;return n}function rt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Xu&&(Wr(e[s])?rt(e[s],ss(o[s])):e[s]=ss(o[s]))}return e}var rh=0,lh=1,ah=2;function ih(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let l=t[o];if(l>r){for(s=l-1;s>=0&&e[s]==null;)e[s--]=null;for(s=l+1;s<n&&e[s]==null;)e[r=s++]=null}}}function ch(e,t){if(dh(e)){let l=e[0].slice();for(let i=1;i<e.length;i++)
l.push(...e[i].slice(1));return ph(l[0])||(l=fh(l)),l}let n=new Set;for(let l=0;l<e.length;l++){let u=e[l][0],f=u.length;for(let m=0;m<f;m++)n.add(u[m])}let o=[Array.from(n).sort((l,i)=>l-i)],s=o[0].length,
r=new Map;for(let l=0;l<s;l++)r.set(o[0][l],l);for(let l=0;l<e.length;l++){let i=e[l],u=i[0];for(let f=1;f<i.length;f++){let m=i[f],$=Array(s).fill(void 0),p=t?t[l][f]:lh,_=[];for(let y=0;y<m.length;y++){
let x=m[y],T=r.get(u[y]);x===null?p!=rh&&($[T]=x,p==ah&&_.push(T)):$[T]=x}ih($,_,s),o.push($)}}return o}var uh=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function fh(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,l)=>t[r]-t[l]);let s=[];for(let r=0;r<e.length;r++){let l=e[r],i=Array(n);for(let u=0;u<n;u++)i[u]=l[o[u]];s.push(i)}return s}function dh(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function ph(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=At(1,Gt((s-o+1)/t));for(let l=e[o],i=o+r;i<=s;i+=r){let u=e[i];if(u!=null){if(u<=l)return!1;l=u}}return!0}var ef=[
"January","February","March","April","May","June","July","August","September","October","November","December"],tf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function nf(e){
return e.slice(0,3)}var mh=tf.map(nf),hh=ef.map(nf),$h={MMMM:ef,MMM:hh,WWWW:tf,WWW:mh};function js(e){return(e<10?"0":"")+e}function gh(e){return(e<10?"00":e<100?"0":"")+e}var _h={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>js(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>js(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>js(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>js(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>js(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>gh(e.getMilliseconds())};function Aa(e,t){t=t||$h;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?_h[s[1]]:s[0]);return r=>{let l="";for(let i=0;i<n.length;i++)l+=typeof n[i]=="string"?n[i]:n[i](r,t);return l}}var bh=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function wh(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==bh?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var of=e=>e%1==0,Ir=[1,2,2.5,5],yh=Us(10,-32,0,Ir),sf=Us(10,0,32,Ir),vh=sf.filter(of),vo=yh.concat(sf),Na=`
`,rf="{YYYY}",ku=Na+rf,lf="{M}/{D}",Ws=Na+lf,Rr=Ws+"/{YY}",af="{aa}",kh="{h}:{mm}",es=kh+af,xu=Na+es,Su=":{ss}",Te=null;function cf(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,l=s*365,u=(e==1?Us(10,0,3,
Ir).filter(of):Us(10,-3,0,Ir)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),
f=[[l,rf,Te,Te,Te,Te,Te,Te,1],[s*28,"{MMM}",ku,Te,Te,Te,Te,Te,1],[s,lf,ku,Te,Te,Te,Te,Te,1],[o,"{h}"+af,Rr,Te,Ws,Te,Te,Te,1],[n,es,Rr,Te,Ws,Te,Te,Te,1],[t,Su,Rr+" "+es,Te,Ws+" "+es,Te,xu,Te,1],[e,Su+"\
.{fff}",Rr+" "+es,Te,Ws+" "+es,Te,xu,Te,1]];function m($){return(p,_,y,x,T,A)=>{let v=[],P=T>=l,M=T>=r&&T<l,J=$(y),R=Le(J*e,3),te=da(J.getFullYear(),P?0:J.getMonth(),M||P?1:J.getDate()),Q=Le(te*e,3);if(M||
P){let ne=M?T/r:0,V=P?T/l:0,O=R==Q?R:Le(da(te.getFullYear()+V,te.getMonth()+ne,1)*e,3),se=new Date(ct(O/e)),I=se.getFullYear(),X=se.getMonth();for(let U=0;O<=x;U++){let pe=da(I+V*U,X+ne*U,1),W=pe-$(Le(
pe*e,3));O=Le((+pe+W)*e,3),O<=x&&v.push(O)}}else{let ne=T>=s?s:T,V=Gt(y)-Gt(R),O=Q+V+Br(R-Q,ne);v.push(O);let se=$(O),I=se.getHours()+se.getMinutes()/n+se.getSeconds()/o,X=T/o,U=p.axes[_]._space,pe=A/
U;for(;O=Le(O+T,e==1?0:3),!(O>x);)if(X>1){let W=Gt(Le(I+X,6))%24,$e=$(O).getHours()-W;$e>1&&($e=-1),O-=$e*o,I=(I+X)%24;let Me=v[v.length-1];Le((O-Me)/T,3)*pe>=.7&&v.push(O)}else v.push(O)}return v}}return[
u,f,m]}var[xh,Sh,Th]=cf(1),[Mh,Ph,Ch]=cf(.001);Us(2,-53,53,[1]);function Tu(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Mu(e,t){return(n,o,s,r,l)=>{let i=t.
find(y=>l>=y[0])||t[t.length-1],u,f,m,$,p,_;return o.map(y=>{let x=e(y),T=x.getFullYear(),A=x.getMonth(),v=x.getDate(),P=x.getHours(),M=x.getMinutes(),J=x.getSeconds(),R=T!=u&&i[2]||A!=f&&i[3]||v!=m&&
i[4]||P!=$&&i[5]||M!=p&&i[6]||J!=_&&i[7]||i[1];return u=T,f=A,m=v,$=P,p=M,_=J,R(x)})}}function Eh(e,t){let n=Aa(t);return(o,s,r,l,i)=>s.map(u=>n(e(u)))}function da(e,t,n){return new Date(e,t,n)}function Pu(e,t){
return t(e)}var Oh="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Cu(e,t){return(n,o,s,r)=>r==null?Ta:t(e(o))}function Ah(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function Nh(e,t){return e.series[t].fill(e,t)}var Rh={show:!0,live:!0,isolate:!1,mount:Xm,markers:{show:!0,width:2,stroke:Ah,fill:Nh,dash:"solid"},idx:null,idxs:null,values:[]};function Lh(e,t){
let n=e.cursor.points,o=nn(),s=n.size(e,t);ze(o,Hs,s),ze(o,Bs,s);let r=s/-2;ze(o,"marginLeft",r),ze(o,"marginTop",r);let l=n.width(e,t,s);return l&&ze(o,"borderWidth",l),o}function qh(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Dh(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Fh(e,t){return e.series[t].points.size}var pa=[0,0];function Ih(e,t,n){return pa[0]=t,pa[1]=
n,pa}function Lr(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function ma(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var jh={show:!0,x:!0,y:!0,lock:!1,move:Ih,points:{one:!1,show:Lh,
size:Fh,width:0,stroke:Dh,fill:qh},bind:{mousedown:Lr,mouseup:Lr,click:Lr,dblclick:Lr,mousemove:ma,mouseleave:ma,mouseenter:ma},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},uf={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Ra=rt({},uf,{filter:Qu}),ff=rt({},Ra,{size:10}),df=rt({},uf,{show:!1}),La='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',pf="bold "+La,mf=1.5,Eu={show:!0,scale:"x",stroke:Sa,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pf,
side:2,grid:Ra,ticks:ff,border:df,font:La,lineGap:mf,rotate:0},Hh="Value",Bh="Time",Ou={show:!0,scale:"x",auto:!1,sorted:1,min:Re,max:-Re,idxs:[]};function Wh(e,t,n,o,s){return t.map(r=>r==null?"":Ea(
r))}function zh(e,t,n,o,s,r,l){let i=[],u=eo.get(s)||0;n=l?n:Le(Br(n,s),u);for(let f=n;f<=o;f=Le(f+s,u))i.push(Object.is(f,-0)?0:f);return i}function wa(e,t,n,o,s,r,l){let i=[],u=e.scales[e.axes[t].scale].
log,f=u==10?Ln:Uu,m=Gt(f(n));s=ns(u,m),u==10&&(s=vo[mn(s,vo)]);let $=n,p=s*u;u==10&&(p=vo[mn(p,vo)]);do i.push($),$=$+s,u==10&&!eo.has($)&&($=Le($,eo.get(s))),$>=p&&(s=$,p=s*u,u==10&&(p=vo[mn(p,vo)]));while($<=
o);return i}function Vh(e,t,n,o,s,r,l){let u=e.scales[e.axes[t].scale].asinh,f=o>u?wa(e,t,At(u,n),o,s):[u],m=o>=0&&n<=0?[0]:[];return(n<-u?wa(e,t,At(u,-o),-n,s):[u]).reverse().map(p=>-p).concat(m,f)}var hf=/./,
Uh=/[12357]/,Gh=/[125]/,Au=/1/,ya=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Jh(e,t,n,o,s){let r=e.axes[n],l=r.scale,i=e.scales[l],u=e.valToPos,f=r.
_space,m=u(10,l),$=u(9,l)-m>=f?hf:u(7,l)-m>=f?Uh:u(5,l)-m>=f?Gh:Au;if($==Au){let p=ut(u(1,l)-m);if(p<f)return ya(t.slice().reverse(),i.distr,$,on(f/p)).reverse()}return ya(t,i.distr,$,1)}function Qh(e,t,n,o,s){
let r=e.axes[n],l=r.scale,i=r._space,u=e.valToPos,f=ut(u(1,l)-u(2,l));return f<i?ya(t.slice().reverse(),3,hf,on(i/f)).reverse():t}function Kh(e,t,n,o){return o==null?Ta:t==null?"":Ea(t)}var Nu={show:!0,
scale:"y",stroke:Sa,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:pf,side:3,grid:Ra,ticks:ff,border:df,font:La,lineGap:mf,rotate:0};function Yh(e,t){let n=3+(e||1)*2;return Le(n*t,
3)}function Zh(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),l=e.valToPos(s[o[1]],n,!0),i=ut(l-r),u=e.series[t],f=i/(u.points.space*ke);return o[1]-o[0]<=f}var Ru={scale:null,
auto:!0,sorted:0,min:Re,max:-Re},$f=(e,t,n,o,s)=>s,Lu={show:!0,auto:!0,sorted:0,gaps:$f,alpha:1,facets:[rt({},Ru,{scale:"x"}),rt({},Ru,{scale:"y"})]},qu={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:$f,alpha:1,points:{show:Zh,filter:null},values:null,min:Re,max:-Re,idxs:[],path:null,clip:null};function Xh(e,t,n,o,s){return n/10}var gf={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},e$=rt({},gf,{time:!1,ori:1}),Du={};function _f(e,t){let n=Du[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,l,i,u,f){for(let m=0;m<
n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,l,i,u,f)}},e!=null&&(Du[e]=n)),n}var rs=1,va=2;function To(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,l=e.scales,i=e.bbox,u=r[0],
f=o==2?r[1]:r[t],m=o==2?l[s.facets[0].scale]:l[e.series[0].scale],$=o==2?l[s.facets[1].scale]:l[s.scale],p=i.left,_=i.top,y=i.width,x=i.height,T=e.valToPosH,A=e.valToPosV;return m.ori==0?n(s,u,f,m,$,T,
A,p,_,y,x,Vr,as,Gr,wf,vf):n(s,u,f,m,$,A,T,_,p,x,y,Ur,is,Fa,yf,kf)}function qa(e,t){let n=0,o=0,s=ye(e.bands,Oa);for(let r=0;r<s.length;r++){let l=s[r];l.series[0]==t?n=l.dir:l.series[1]==t&&(l.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function t$(e,t,n,o,s){let r=e.mode,l=e.series[t],i=r==2?l.facets[1].scale:l.scale,u=e.scales[i];return s==-1?u.min:s==1?u.max:u.distr==3?u.dir==1?u.min:u.
max:0}function qn(e,t,n,o,s,r){return To(e,t,(l,i,u,f,m,$,p,_,y,x,T)=>{let A=l.pxRound,v=f.dir*(f.ori==0?1:-1),P=f.ori==0?as:is,M,J;v==1?(M=n,J=o):(M=o,J=n);let R=A($(i[M],f,x,_)),te=A(p(u[M],m,T,y)),
Q=A($(i[J],f,x,_)),ne=A(p(r==1?m.max:m.min,m,T,y)),V=new Path2D(s);return P(V,Q,ne),P(V,R,ne),P(V,R,te),V})}function zr(e,t,n,o,s,r){let l=null;if(e.length>0){l=new Path2D;let i=t==0?Gr:Fa,u=n;for(let $=0;$<
e.length;$++){let p=e[$];if(p[1]>p[0]){let _=p[0]-u;_>0&&i(l,u,o,_,o+r),u=p[1]}}let f=n+s-u,m=10;f>0&&i(l,u,o-m/2,f,o+r+m)}return l}function n$(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function Da(e,t,n,o,s,r,l){let i=[],u=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let $=f,p=f;if(s==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let _=r(e[$]),y=p==
$?_:r(e[p]),x=$-s;_=l<=0&&x>=0&&x<u?r(e[x]):_;let A=p+s;y=l>=0&&A>=0&&A<u?r(e[A]):y,y>=_&&i.push([_,y])}return i}function Fu(e){return e==0?Ju:e==1?ct:t=>yo(t,e)}function bf(e){let t=e==0?Vr:Ur,n=e==0?
(s,r,l,i,u,f)=>{s.arcTo(r,l,i,u,f)}:(s,r,l,i,u,f)=>{s.arcTo(l,r,u,i,f)},o=e==0?(s,r,l,i,u)=>{s.rect(r,l,i,u)}:(s,r,l,i,u)=>{s.rect(l,r,u,i)};return(s,r,l,i,u,f=0,m=0)=>{f==0&&m==0?o(s,r,l,i,u):(f=hn(f,
i/2,u/2),m=hn(m,i/2,u/2),t(s,r+f,l),n(s,r+i,l,r+i,l+u,f),n(s,r+i,l+u,r,l+u,m),n(s,r,l+u,r,l,m),n(s,r,l,r+i,l,f),s.closePath())}}var Vr=(e,t,n)=>{e.moveTo(t,n)},Ur=(e,t,n)=>{e.moveTo(n,t)},as=(e,t,n)=>{
e.lineTo(t,n)},is=(e,t,n)=>{e.lineTo(n,t)},Gr=bf(0),Fa=bf(1),wf=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},yf=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},vf=(e,t,n,o,s,r,l)=>{e.bezierCurveTo(t,n,o,s,r,l)},kf=(e,t,n,o,s,r,l)=>{
e.bezierCurveTo(n,t,s,o,l,r)};function xf(e){return(t,n,o,s,r)=>To(t,n,(l,i,u,f,m,$,p,_,y,x,T)=>{let{pxRound:A,points:v}=l,P,M;f.ori==0?(P=Vr,M=wf):(P=Ur,M=yf);let J=Le(v.width*ke,3),R=(v.size-v.width)/
2*ke,te=Le(R*2,3),Q=new Path2D,ne=new Path2D,{left:V,top:O,width:se,height:I}=t.bbox;Gr(ne,V-te,O-te,se+te*2,I+te*2);let X=U=>{if(u[U]!=null){let pe=A($(i[U],f,x,_)),W=A(p(u[U],m,T,y));P(Q,pe+R,W),M(Q,
pe,W,R,0,qr*2)}};if(r)r.forEach(X);else for(let U=o;U<=s;U++)X(U);return{stroke:J>0?Q:null,fill:Q,clip:ne,flags:rs|va}})}function Sf(e){return(t,n,o,s,r,l)=>{o!=s&&(r!=o&&l!=o&&e(t,n,o),r!=s&&l!=s&&e(
t,n,s),e(t,n,l))}}var o$=Sf(as),s$=Sf(is);function Tf(e){let t=ye(e?.alignGaps,0);return(n,o,s,r)=>To(n,o,(l,i,u,f,m,$,p,_,y,x,T)=>{[s,r]=jr(u,s,r);let A=l.pxRound,v=I=>A($(I,f,x,_)),P=I=>A(p(I,m,T,y)),
M,J;f.ori==0?(M=as,J=o$):(M=is,J=s$);let R=f.dir*(f.ori==0?1:-1),te={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:rs},Q=te.stroke,ne=!1;if(r-s>=x*4){let I=j=>n.posToVal(j,f.key,!0),
X=null,U=null,pe,W,Nt,Ve=v(i[R==1?s:r]),$e=v(i[s]),Me=v(i[r]),le=I(R==1?$e+1:Me-1);for(let j=R==1?s:r;j>=s&&j<=r;j+=R){let lt=i[j],Ue=(R==1?lt<le:lt>le)?Ve:v(lt),xe=u[j];Ue==Ve?xe!=null?(W=xe,X==null?
(M(Q,Ue,P(W)),pe=X=U=W):W<X?X=W:W>U&&(U=W)):xe===null&&(ne=!0):(X!=null&&J(Q,Ve,P(X),P(U),P(pe),P(W)),xe!=null?(W=xe,M(Q,Ue,P(W)),X=U=pe=W):(X=U=null,xe===null&&(ne=!0)),Ve=Ue,le=I(Ve+R))}X!=null&&X!=
U&&Nt!=Ve&&J(Q,Ve,P(X),P(U),P(pe),P(W))}else for(let I=R==1?s:r;I>=s&&I<=r;I+=R){let X=u[I];X===null?ne=!0:X!=null&&M(Q,v(i[I]),P(X))}let[O,se]=qa(n,o);if(l.fill!=null||O!=0){let I=te.fill=new Path2D(
Q),X=l.fillTo(n,o,l.min,l.max,O),U=P(X),pe=v(i[s]),W=v(i[r]);R==-1&&([W,pe]=[pe,W]),M(I,W,U),M(I,pe,U)}if(!l.spanGaps){let I=[];ne&&I.push(...Da(i,u,s,r,R,v,t)),te.gaps=I=l.gaps(n,o,s,r,I),te.clip=zr(
I,f.ori,_,y,x,T)}return se!=0&&(te.band=se==2?[qn(n,o,s,r,Q,-1),qn(n,o,s,r,Q,1)]:qn(n,o,s,r,Q,se)),te})}function r$(e){let t=ye(e.align,1),n=ye(e.ascDesc,!1),o=ye(e.alignGaps,0),s=ye(e.extend,!1);return(r,l,i,u)=>To(
r,l,(f,m,$,p,_,y,x,T,A,v,P)=>{[i,u]=jr($,i,u);let M=f.pxRound,{left:J,width:R}=r.bbox,te=$e=>M(y($e,p,v,T)),Q=$e=>M(x($e,_,P,A)),ne=p.ori==0?as:is,V={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,
flags:rs},O=V.stroke,se=p.dir*(p.ori==0?1:-1),I=Q($[se==1?i:u]),X=te(m[se==1?i:u]),U=X,pe=X;s&&t==-1&&(pe=J,ne(O,pe,I)),ne(O,X,I);for(let $e=se==1?i:u;$e>=i&&$e<=u;$e+=se){let Me=$[$e];if(Me==null)continue;
let le=te(m[$e]),j=Q(Me);t==1?ne(O,le,I):ne(O,U,j),ne(O,le,j),I=j,U=le}let W=U;s&&t==1&&(W=J+R,ne(O,W,I));let[Nt,Ve]=qa(r,l);if(f.fill!=null||Nt!=0){let $e=V.fill=new Path2D(O),Me=f.fillTo(r,l,f.min,f.
max,Nt),le=Q(Me);ne($e,W,le),ne($e,pe,le)}if(!f.spanGaps){let $e=[];$e.push(...Da(m,$,i,u,se,te,o));let Me=f.width*ke/2,le=n||t==1?Me:-Me,j=n||t==-1?-Me:Me;$e.forEach(lt=>{lt[0]+=le,lt[1]+=j}),V.gaps=
$e=f.gaps(r,l,i,u,$e),V.clip=zr($e,p.ori,T,A,v,P)}return Ve!=0&&(V.band=Ve==2?[qn(r,l,i,u,O,-1),qn(r,l,i,u,O,1)]:qn(r,l,i,u,O,Ve)),V})}function Iu(e,t,n,o,s,r,l=Re){if(e.length>1){let i=null;for(let u=0,
f=1/0;u<e.length;u++)if(t[u]!==void 0){if(i!=null){let m=ut(e[u]-e[i]);m<f&&(f=m,l=ut(n(e[u],o,s,r)-n(e[i],o,s,r)))}i=u}}return l}function l$(e){e=e||Vs;let t=ye(e.size,[.6,Re,1]),n=e.align||0,o=e.gap||
0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=de(s),l=1-t[0],i=ye(t[1],Re),u=ye(t[2],1),f=ye(e.disp,Vs),m=ye(e.each,_=>{}),{fill:$,stroke:p}=f;return(_,y,x,T)=>To(_,y,(A,v,P,M,J,R,te,Q,ne,V,O)=>{
let se=A.pxRound,I=n,X=o*ke,U=i*ke,pe=u*ke,W,Nt;M.ori==0?[W,Nt]=r(_,y):[Nt,W]=r(_,y);let Ve=M.dir*(M.ori==0?1:-1),$e=M.ori==0?Gr:Fa,Me=M.ori==0?m:(D,qe,at,Eo,so,gn,ro)=>{m(D,qe,at,so,Eo,ro,gn)},le=ye(
_.bands,Oa).find(D=>D.series[0]==y),j=le!=null?le.dir:0,lt=A.fillTo(_,y,A.min,A.max,j),Mt=se(te(lt,J,O,ne)),Ue,xe,sn,Ft=V,Ye=se(A.width*ke),$n=!1,Tn=null,Qt=null,In=null,Mo=null;$!=null&&(Ye==0||p!=null)&&
($n=!0,Tn=$.values(_,y,x,T),Qt=new Map,new Set(Tn).forEach(D=>{D!=null&&Qt.set(D,new Path2D)}),Ye>0&&(In=p.values(_,y,x,T),Mo=new Map,new Set(In).forEach(D=>{D!=null&&Mo.set(D,new Path2D)})));let{x0:Po,
size:hs}=f;if(Po!=null&&hs!=null){I=1,v=Po.values(_,y,x,T),Po.unit==2&&(v=v.map(at=>_.posToVal(Q+at*V,M.key,!0)));let D=hs.values(_,y,x,T);hs.unit==2?xe=D[0]*V:xe=R(D[0],M,V,Q)-R(0,M,V,Q),Ft=Iu(v,P,R,
M,V,Q,Ft),sn=Ft-xe+X}else Ft=Iu(v,P,R,M,V,Q,Ft),sn=Ft*l+X,xe=Ft-sn;sn<1&&(sn=0),Ye>=xe/2&&(Ye=0),sn<5&&(se=Ju);let Gs=sn>0,no=Ft-sn-(Gs?Ye:0);xe=se(ba(no,pe,U)),Ue=(I==0?xe/2:I==Ve?0:xe)-I*Ve*((I==0?X/
2:0)+(Gs?Ye/2:0));let Pt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Co=$n?null:new Path2D,Mn=null;if(le!=null)Mn=_.data[le.series[1]];else{let{y0:D,y1:qe}=f;D!=null&&qe!=null&&(P=qe.
values(_,y,x,T),Mn=D.values(_,y,x,T))}let oo=W*xe,oe=Nt*xe;for(let D=Ve==1?x:T;D>=x&&D<=T;D+=Ve){let qe=P[D];if(qe==null)continue;if(Mn!=null){let Rt=Mn[D]??0;if(qe-Rt==0)continue;Mt=te(Rt,J,O,ne)}let at=M.
distr!=2||f!=null?v[D]:D,Eo=R(at,M,V,Q),so=te(ye(qe,lt),J,O,ne),gn=se(Eo-Ue),ro=se(At(so,Mt)),It=se(hn(so,Mt)),Kt=ro-It;if(qe!=null){let Rt=qe<0?oe:oo,rn=qe<0?oo:oe;$n?(Ye>0&&In[D]!=null&&$e(Mo.get(In[D]),
gn,It+Gt(Ye/2),xe,At(0,Kt-Ye),Rt,rn),Tn[D]!=null&&$e(Qt.get(Tn[D]),gn,It+Gt(Ye/2),xe,At(0,Kt-Ye),Rt,rn)):$e(Co,gn,It+Gt(Ye/2),xe,At(0,Kt-Ye),Rt,rn),Me(_,y,D,gn-Ye/2,It,xe+Ye,Kt)}}return Ye>0?Pt.stroke=
$n?Mo:Co:$n||(Pt._fill=A.width==0?A._fill:A._stroke??A._fill,Pt.width=0),Pt.fill=$n?Qt:Co,Pt})}function a$(e,t){let n=ye(t?.alignGaps,0);return(o,s,r,l)=>To(o,s,(i,u,f,m,$,p,_,y,x,T,A)=>{[r,l]=jr(f,r,
l);let v=i.pxRound,P=W=>v(p(W,m,T,y)),M=W=>v(_(W,$,A,x)),J,R,te;m.ori==0?(J=Vr,te=as,R=vf):(J=Ur,te=is,R=kf);let Q=m.dir*(m.ori==0?1:-1),ne=P(u[Q==1?r:l]),V=ne,O=[],se=[];for(let W=Q==1?r:l;W>=r&&W<=l;W+=
Q)if(f[W]!=null){let Ve=u[W],$e=P(Ve);O.push(V=$e),se.push(M(f[W]))}let I={stroke:e(O,se,J,te,R,v),fill:null,clip:null,band:null,gaps:null,flags:rs},X=I.stroke,[U,pe]=qa(o,s);if(i.fill!=null||U!=0){let W=I.
fill=new Path2D(X),Nt=i.fillTo(o,s,i.min,i.max,U),Ve=M(Nt);te(W,V,Ve),te(W,ne,Ve)}if(!i.spanGaps){let W=[];W.push(...Da(u,f,r,l,Q,P,n)),I.gaps=W=i.gaps(o,s,r,l,W),I.clip=zr(W,m.ori,y,x,T,A)}return pe!=
0&&(I.band=pe==2?[qn(o,s,r,l,X,-1),qn(o,s,r,l,X,1)]:qn(o,s,r,l,X,pe)),I})}function i$(e){return a$(c$,e)}function c$(e,t,n,o,s,r){let l=e.length;if(l<2)return null;let i=new Path2D;if(n(i,e[0],t[0]),l==
2)o(i,e[1],t[1]);else{let u=Array(l),f=Array(l-1),m=Array(l-1),$=Array(l-1);for(let p=0;p<l-1;p++)m[p]=t[p+1]-t[p],$[p]=e[p+1]-e[p],f[p]=m[p]/$[p];u[0]=f[0];for(let p=1;p<l-1;p++)f[p]===0||f[p-1]===0||
f[p-1]>0!=f[p]>0?u[p]=0:(u[p]=3*($[p-1]+$[p])/((2*$[p]+$[p-1])/f[p-1]+($[p]+2*$[p-1])/f[p]),isFinite(u[p])||(u[p]=0));u[l-1]=f[l-2];for(let p=0;p<l-1;p++)s(i,e[p]+$[p]/3,t[p]+u[p]*$[p]/3,e[p+1]-$[p]/3,
t[p+1]-u[p+1]*$[p]/3,e[p+1],t[p+1])}return i}var ka=new Set;function ju(){for(let e of ka)e.syncRect(!0)}ls&&(xo(Wm,ts,ju),xo(zm,ts,ju,!0),xo(Dr,ts,()=>{wt.pxRatio=ke}));var u$=Tf(),f$=xf();function Hu(e,t,n,o){
return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,l)=>xa(r,l,t,n))}function d$(e,t){return e.map((n,o)=>o==0?{}:rt({},t,n))}function xa(e,t,n,o){return rt({},t==0?n:o,e)}function Mf(e,t,n){
return t==null?os:[t,n]}var p$=Mf;function m$(e,t,n){return t==null?os:Fr(t,n,Ca,!0)}function Pf(e,t,n,o){return t==null?os:Hr(t,n,e.scales[o].log,!1)}var h$=Pf;function Cf(e,t,n,o){return t==null?os:
Pa(t,n,e.scales[o].log,!1)}var $$=Cf;function g$(e,t,n,o,s){let r=At(bu(e),bu(t)),l=t-e,i=mn(s/o*l,n);do{let u=n[i],f=o*u/l;if(f>=s&&r+(u<5?eo.get(u):0)<=17)return[u,f]}while(++i<n.length);return[0,0]}
function Bu(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ct((n=+s)*ke))+"px"),[e,t,n]}function _$(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=Le(t[2]*ke,1);t[0]=t[0].replace(/[0-9.]+px/,n+"\
px"),t[1]=n})}function wt(e,t,n){let o={mode:ye(e.mode,1)},s=o.mode;function r(c,d,h,g){let b=d.valToPct(c);return g+h*(d.dir==-1?1-b:b)}function l(c,d,h,g){let b=d.valToPct(c);return g+h*(d.dir==-1?b:
1-b)}function i(c,d,h,g){return d.ori==0?r(c,d,h,g):l(c,d,h,g)}o.valToPosH=r,o.valToPosV=l;let u=!1;o.status=0;let f=o.root=nn(Sm);if(e.id!=null&&(f.id=e.id),Ut(f,e.class),e.title){let c=nn(Pm,f);c.textContent=
e.title}let m=pn("canvas"),$=o.ctx=m.getContext("2d"),p=nn(Cm,f);xo("click",p,c=>{c.target===y&&(Ie!=Ho||Ge!=Bo)&&vt.click(o,c)},!0);let _=o.under=nn(Em,p);p.appendChild(m);let y=o.over=nn(Om,p);e=ss(
e);let x=+ye(e.pxAlign,1),T=Fu(x);(e.plugins||[]).forEach(c=>{c.opts&&(e=c.opts(o,e)||e)});let A=e.ms||.001,v=o.series=s==1?Hu(e.series||[],Ou,qu,!1):d$(e.series||[null],Lu),P=o.axes=Hu(e.axes||[],Eu,
Nu,!0),M=o.scales={},J=o.bands=e.bands||[];J.forEach(c=>{c.fill=de(c.fill||null),c.dir=ye(c.dir,-1)});let R=s==2?v[1].facets[0].scale:v[0].scale,te={axes:Wd,series:Fd},Q=(e.drawOrder||["axes","series"]).
map(c=>te[c]);function ne(c){let d=c.distr==3?h=>Ln(h>0?h:c.clamp(o,h,c.min,c.max,c.key)):c.distr==4?h=>fa(h,c.asinh):c.distr==100?h=>c.fwd(h):h=>h;return h=>{let g=d(h),{_min:b,_max:w}=c,k=w-b;return(g-
b)/k}}function V(c){let d=M[c];if(d==null){let h=(e.scales||Vs)[c]||Vs;if(h.from!=null){V(h.from);let g=rt({},M[h.from],h,{key:c});g.valToPct=ne(g),M[c]=g}else{d=M[c]=rt({},c==R?gf:e$,h),d.key=c;let g=d.
time,b=d.range,w=Xn(b);if((c!=R||s==2&&!g)&&(w&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?$u:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?$u:{mode:1,hard:b[1],soft:b[1]}},w=!1),!w&&Wr(b))){let k=b;b=
(S,C,L)=>C==null?os:Fr(C,L,k)}d.range=de(b||(g?p$:c==R?d.distr==3?h$:d.distr==4?$$:Mf:d.distr==3?Pf:d.distr==4?Cf:m$)),d.auto=de(w?!1:d.auto),d.clamp=de(d.clamp||Xh),d._min=d._max=null,d.valToPct=ne(d)}}}
V("x"),V("y"),s==1&&v.forEach(c=>{V(c.scale)}),P.forEach(c=>{V(c.scale)});for(let c in e.scales)V(c);let O=M[R],se=O.distr,I,X;O.ori==0?(Ut(f,Tm),I=r,X=l):(Ut(f,Mm),I=l,X=r);let U={};for(let c in M){let d=M[c];
(d.min!=null||d.max!=null)&&(U[c]={min:d.min,max:d.max},d.min=d.max=null)}let pe=e.tzDate||(c=>new Date(ct(c/A))),W=e.fmtDate||Aa,Nt=A==1?Th(pe):Ch(pe),Ve=Mu(pe,Tu(A==1?Sh:Ph,W)),$e=Cu(pe,Pu(Oh,W)),Me=[],
le=o.legend=rt({},Rh,e.legend),j=o.cursor=rt({},jh,{drag:{y:s==2}},e.cursor),lt=le.show,Mt=j.show,Ue=le.markers;le.idxs=Me,Ue.width=de(Ue.width),Ue.dash=de(Ue.dash),Ue.stroke=de(Ue.stroke),Ue.fill=de(
Ue.fill);let xe,sn,Ft,Ye=[],$n=[],Tn,Qt=!1,In={};if(le.live){let c=v[1]?v[1].values:null;Qt=c!=null,Tn=Qt?c(o,1,0):{_:0};for(let d in Tn)In[d]=Ta}if(lt)if(xe=pn("table",Dm,f),Ft=pn("tbody",null,xe),le.
mount(o,xe),Qt){sn=pn("thead",null,xe,Ft);let c=pn("tr",null,sn);pn("th",null,c);for(var Mo in Tn)pn("th",ou,c).textContent=Mo}else Ut(xe,Im),le.live&&Ut(xe,Fm);let Po={show:!0},hs={show:!1};function Gs(c,d){
if(d==0&&(Qt||!le.live||s==2))return os;let h=[],g=pn("tr",jm,Ft,Ft.childNodes[d]);Ut(g,c.class),c.show||Ut(g,ko);let b=pn("th",null,g);if(Ue.show){let S=nn(Hm,b);if(d>0){let C=Ue.width(o,d);C&&(S.style.
border=C+"px "+Ue.dash(o,d)+" "+Ue.stroke(o,d)),S.style.background=Ue.fill(o,d)}}let w=nn(ou,b);c.label instanceof HTMLElement?w.appendChild(c.label):w.textContent=c.label,d>0&&(Ue.show||(w.style.color=
c.width>0?Ue.stroke(o,d):Ue.fill(o,d)),Pt("click",b,S=>{if(j._lock)return;ao(S);let C=v.indexOf(c);if((S.ctrlKey||S.metaKey)!=le.isolate){let L=v.some((q,F)=>F>0&&F!=C&&q.show);v.forEach((q,F)=>{F>0&&
bn(F,L?F==C?Po:hs:Po,!0,st.setSeries)})}else bn(C,{show:!c.show},!0,st.setSeries)},!1),Ao&&Pt(au,b,S=>{j._lock||(ao(S),bn(v.indexOf(c),zo,!0,st.setSeries))},!1));for(var k in Tn){let S=pn("td",Bm,g);S.
textContent="--",h.push(S)}return[g,h]}let no=new Map;function Pt(c,d,h,g=!0){let b=no.get(d)||{},w=j.bind[c](o,d,h,g);w&&(xo(c,d,b[c]=w),no.set(d,b))}function Co(c,d,h){let g=no.get(d)||{};for(let b in g)
(c==null||b==c)&&(_a(b,d,g[b]),delete g[b]);c==null&&no.delete(d)}let Mn=0,oo=0,oe=0,D=0,qe=0,at=0,Eo=qe,so=at,gn=oe,ro=D,It=0,Kt=0,Rt=0,rn=0;o.bbox={};let Xr=!1,Js=!1,Oo=!1,lo=!1,Qs=!1,Yt=!1;function el(c,d,h){
(h||c!=o.width||d!=o.height)&&Ja(c,d),Do(!1),Oo=!0,Js=!0,Fo()}function Ja(c,d){o.width=Mn=oe=c,o.height=oo=D=d,qe=at=0,Od(),Ad();let h=o.bbox;It=h.left=yo(qe*ke,.5),Kt=h.top=yo(at*ke,.5),Rt=h.width=yo(
oe*ke,.5),rn=h.height=yo(D*ke,.5)}let Pd=3;function Cd(){let c=!1,d=0;for(;!c;){d++;let h=Hd(d),g=Bd(d);c=d==Pd||h&&g,c||(Ja(o.width,o.height),Js=!0)}}function Ed({width:c,height:d}){el(c,d)}o.setSize=
Ed;function Od(){let c=!1,d=!1,h=!1,g=!1;P.forEach((b,w)=>{if(b.show&&b._show){let{side:k,_size:S}=b,C=k%2,L=b.label!=null?b.labelSize:0,q=S+L;q>0&&(C?(oe-=q,k==3?(qe+=q,g=!0):h=!0):(D-=q,k==0?(at+=q,
c=!0):d=!0))}}),io[0]=c,io[1]=h,io[2]=d,io[3]=g,oe-=jn[1]+jn[3],qe+=jn[3],D-=jn[2]+jn[0],at+=jn[0]}function Ad(){let c=qe+oe,d=at+D,h=qe,g=at;function b(w,k){switch(w){case 1:return c+=k,c-k;case 2:return d+=
k,d-k;case 3:return h-=k,h+k;case 0:return g-=k,g+k}}P.forEach((w,k)=>{if(w.show&&w._show){let S=w.side;w._pos=b(S,w._size),w.label!=null&&(w._lpos=b(S,w.labelSize))}})}if(j.dataIdx==null){let c=j.hover,
d=c.skip=new Set(c.skip??[]);d.add(void 0);let h=c.prox=de(c.prox),g=c.bias??=0;j.dataIdx=(b,w,k,S)=>{if(w==0)return k;let C=k,L=h(b,w,k,S)??Re,q=L>=0&&L<Re,F=O.ori==0?oe:D,ee=j.left,ve=t[0],ge=t[w];if(d.
has(ge[k])){C=null;let ce=null,K=null,H;if(g==0||g==-1)for(H=k;ce==null&&H-- >0;)d.has(ge[H])||(ce=H);if(g==0||g==1)for(H=k;K==null&&H++<ge.length;)d.has(ge[H])||(K=H);if(ce!=null||K!=null)if(q){let He=ce==
null?-1/0:I(ve[ce],O,F,0),Ze=K==null?1/0:I(ve[K],O,F,0),$t=ee-He,Pe=Ze-ee;$t<=Pe?$t<=L&&(C=ce):Pe<=L&&(C=K)}else C=K==null?ce:ce==null?K:k-ce<=K-k?ce:K}else q&&ut(ee-I(ve[k],O,F,0))>L&&(C=null);return C}}
let ao=c=>{j.event=c};j.idxs=Me,j._lock=!1;let xt=j.points;xt.show=de(xt.show),xt.size=de(xt.size),xt.stroke=de(xt.stroke),xt.width=de(xt.width),xt.fill=de(xt.fill);let _n=o.focus=rt({},e.focus||{alpha:.3},
j.focus),Ao=_n.prox>=0,No=Ao&&xt.one,Zt=[],Ro=[],Lo=[];function Qa(c,d){let h=xt.show(o,d);if(h instanceof HTMLElement)return Ut(h,qm),Ut(h,c.class),xn(h,-10,-10,oe,D),y.insertBefore(h,Zt[d]),h}function Ka(c,d){
if(s==1||d>0){let h=s==1&&M[c.scale].time,g=c.value;c.value=h?vu(g)?Cu(pe,Pu(g,W)):g||$e:g||Kh,c.label=c.label||(h?Bh:Hh)}if(No||d>0){c.width=c.width==null?1:c.width,c.paths=c.paths||u$||eh,c.fillTo=de(
c.fillTo||t$),c.pxAlign=+ye(c.pxAlign,x),c.pxRound=Fu(c.pxAlign),c.stroke=de(c.stroke||null),c.fill=de(c.fill||null),c._stroke=c._fill=c._paths=c._focus=null;let h=Yh(At(1,c.width),1),g=c.points=rt({},
{size:h,width:At(1,h*.2),stroke:c.stroke,space:h*2,paths:f$,_stroke:null,_fill:null},c.points);g.show=de(g.show),g.filter=de(g.filter),g.fill=de(g.fill),g.stroke=de(g.stroke),g.paths=de(g.paths),g.pxAlign=
c.pxAlign}if(lt){let h=Gs(c,d);Ye.splice(d,0,h[0]),$n.splice(d,0,h[1]),le.values.push(null)}if(Mt){Me.splice(d,0,null);let h=null;No?d==0&&(h=Qa(c,d)):d>0&&(h=Qa(c,d)),Zt.splice(d,0,h),Ro.splice(d,0,0),
Lo.splice(d,0,0)}ht("addSeries",d)}function Nd(c,d){d=d??v.length,c=s==1?xa(c,d,Ou,qu):xa(c,d,{},Lu),v.splice(d,0,c),Ka(v[d],d)}o.addSeries=Nd;function Rd(c){if(v.splice(c,1),lt){le.values.splice(c,1),
$n.splice(c,1);let d=Ye.splice(c,1)[0];Co(null,d.firstChild),d.remove()}Mt&&(Me.splice(c,1),Zt.splice(c,1)[0].remove(),Ro.splice(c,1),Lo.splice(c,1)),ht("delSeries",c)}o.delSeries=Rd;let io=[!1,!1,!1,
!1];function Ld(c,d){if(c._show=c.show,c.show){let h=c.side%2,g=M[c.scale];g==null&&(c.scale=h?v[1].scale:R,g=M[c.scale]);let b=g.time;c.size=de(c.size),c.space=de(c.space),c.rotate=de(c.rotate),Xn(c.
incrs)&&c.incrs.forEach(k=>{!eo.has(k)&&eo.set(k,Yu(k))}),c.incrs=de(c.incrs||(g.distr==2?vh:b?A==1?xh:Mh:vo)),c.splits=de(c.splits||(b&&g.distr==1?Nt:g.distr==3?wa:g.distr==4?Vh:zh)),c.stroke=de(c.stroke),
c.grid.stroke=de(c.grid.stroke),c.ticks.stroke=de(c.ticks.stroke),c.border.stroke=de(c.border.stroke);let w=c.values;c.values=Xn(w)&&!Xn(w[0])?de(w):b?Xn(w)?Mu(pe,Tu(w,W)):vu(w)?Eh(pe,w):w||Ve:w||Wh,c.
filter=de(c.filter||(g.distr>=3&&g.log==10?Jh:g.distr==3&&g.log==2?Qh:Qu)),c.font=Bu(c.font),c.labelFont=Bu(c.labelFont),c._size=c.size(o,null,d,0),c._space=c._rotate=c._incrs=c._found=c._splits=c._values=
null,c._size>0&&(io[d]=!0,c._el=nn(Am,p))}}function $s(c,d,h,g){let[b,w,k,S]=h,C=d%2,L=0;return C==0&&(S||w)&&(L=d==0&&!b||d==2&&!k?ct(Eu.size/3):0),C==1&&(b||k)&&(L=d==1&&!w||d==3&&!S?ct(Nu.size/2):0),
L}let Ya=o.padding=(e.padding||[$s,$s,$s,$s]).map(c=>de(ye(c,$s))),jn=o._padding=Ya.map((c,d)=>c(o,d,io,0)),yt,ft=null,dt=null,Ks=s==1?v[0].idxs:null,ln=null,gs=!1;function Za(c,d){if(t=c??[],o.data=o.
_data=t,s==2){yt=0;for(let h=1;h<v.length;h++)yt+=t[h][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),ln=t[0],yt=ln.length;let h=t;if(se==2){h=t.slice();let g=h[0]=Array(yt);for(let b=0;b<yt;b++)
g[b]=b}o._data=t=h}if(Do(!0),ht("setData"),se==2&&(Oo=!0),d!==!1){let h=O;h.auto(o,gs)?tl():Bn(R,h.min,h.max),lo=lo||j.left>=0,Yt=!0,Fo()}}o.setData=Za;function tl(){gs=!0;let c,d;s==1&&(yt>0?(ft=Ks[0]=
0,dt=Ks[1]=yt-1,c=t[0][ft],d=t[0][dt],se==2?(c=ft,d=dt):c==d&&(se==3?[c,d]=Hr(c,c,O.log,!1):se==4?[c,d]=Pa(c,c,O.log,!1):O.time?d=c+ct(86400/A):[c,d]=Fr(c,d,Ca,!0))):(ft=Ks[0]=c=null,dt=Ks[1]=d=null)),
Bn(R,c,d)}let Ys,qo,nl,ol,sl,rl,ll,al,il,Lt;function Xa(c,d,h,g,b,w){c??=ru,h??=Oa,g??="butt",b??=ru,w??="round",c!=Ys&&($.strokeStyle=Ys=c),b!=qo&&($.fillStyle=qo=b),d!=nl&&($.lineWidth=nl=d),w!=sl&&
($.lineJoin=sl=w),g!=rl&&($.lineCap=rl=g),h!=ol&&$.setLineDash(ol=h)}function ei(c,d,h,g){d!=qo&&($.fillStyle=qo=d),c!=ll&&($.font=ll=c),h!=al&&($.textAlign=al=h),g!=il&&($.textBaseline=il=g)}function cl(c,d,h,g,b=0){
if(g.length>0&&c.auto(o,gs)&&(d==null||d.min==null)){let w=ye(ft,0),k=ye(dt,g.length-1),S=h.min==null?Jm(g,w,k,b,c.distr==3):[h.min,h.max];c.min=hn(c.min,h.min=S[0]),c.max=At(c.max,h.max=S[1])}}let ti={
min:null,max:null};function qd(){for(let g in M){let b=M[g];U[g]==null&&(b.min==null||U[R]!=null&&b.auto(o,gs))&&(U[g]=ti)}for(let g in M){let b=M[g];U[g]==null&&b.from!=null&&U[b.from]!=null&&(U[g]=ti)}
U[R]!=null&&Do(!0);let c={};for(let g in U){let b=U[g];if(b!=null){let w=c[g]=ss(M[g],oh);if(b.min!=null)rt(w,b);else if(g!=R||s==2)if(yt==0&&w.from==null){let k=w.range(o,null,null,g);w.min=k[0],w.max=
k[1]}else w.min=Re,w.max=-Re}}if(yt>0){v.forEach((g,b)=>{if(s==1){let w=g.scale,k=U[w];if(k==null)return;let S=c[w];if(b==0){let C=S.range(o,S.min,S.max,w);S.min=C[0],S.max=C[1],ft=mn(S.min,t[0]),dt=mn(
S.max,t[0]),dt-ft>1&&(t[0][ft]<S.min&&ft++,t[0][dt]>S.max&&dt--),g.min=ln[ft],g.max=ln[dt]}else g.show&&g.auto&&cl(S,k,g,t[b],g.sorted);g.idxs[0]=ft,g.idxs[1]=dt}else if(b>0&&g.show&&g.auto){let[w,k]=g.
facets,S=w.scale,C=k.scale,[L,q]=t[b],F=c[S],ee=c[C];F!=null&&cl(F,U[S],w,L,w.sorted),ee!=null&&cl(ee,U[C],k,q,k.sorted),g.min=k.min,g.max=k.max}});for(let g in c){let b=c[g],w=U[g];if(b.from==null&&(w==
null||w.min==null)){let k=b.range(o,b.min==Re?null:b.min,b.max==-Re?null:b.max,g);b.min=k[0],b.max=k[1]}}}for(let g in c){let b=c[g];if(b.from!=null){let w=c[b.from];if(w.min==null)b.min=b.max=null;else{
let k=b.range(o,w.min,w.max,g);b.min=k[0],b.max=k[1]}}}let d={},h=!1;for(let g in c){let b=c[g],w=M[g];if(w.min!=b.min||w.max!=b.max){w.min=b.min,w.max=b.max;let k=w.distr;w._min=k==3?Ln(w.min):k==4?fa(
w.min,w.asinh):k==100?w.fwd(w.min):w.min,w._max=k==3?Ln(w.max):k==4?fa(w.max,w.asinh):k==100?w.fwd(w.max):w.max,d[g]=h=!0}}if(h){v.forEach((g,b)=>{s==2?b>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=
null)});for(let g in d)Oo=!0,ht("setScale",g);Mt&&j.left>=0&&(lo=Yt=!0)}for(let g in U)U[g]=null}function Dd(c){let d=ba(ft-1,0,yt-1),h=ba(dt+1,0,yt-1);for(;c[d]==null&&d>0;)d--;for(;c[h]==null&&h<yt-
1;)h++;return[d,h]}function Fd(){if(yt>0){let c=v.some(d=>d._focus)&&Lt!=_n.alpha;c&&($.globalAlpha=Lt=_n.alpha),v.forEach((d,h)=>{if(h>0&&d.show&&(ni(h,!1),ni(h,!0),d._paths==null)){let g=Lt;Lt!=d.alpha&&
($.globalAlpha=Lt=d.alpha);let b=s==2?[0,t[h][0].length-1]:Dd(t[h]);d._paths=d.paths(o,h,b[0],b[1]),Lt!=g&&($.globalAlpha=Lt=g)}}),v.forEach((d,h)=>{if(h>0&&d.show){let g=Lt;Lt!=d.alpha&&($.globalAlpha=
Lt=d.alpha),d._paths!=null&&oi(h,!1);{let b=d._paths!=null?d._paths.gaps:null,w=d.points.show(o,h,ft,dt,b),k=d.points.filter(o,h,w,b);(w||k)&&(d.points._paths=d.points.paths(o,h,ft,dt,k),oi(h,!0))}Lt!=
g&&($.globalAlpha=Lt=g),ht("drawSeries",h)}}),c&&($.globalAlpha=Lt=1)}}function ni(c,d){let h=d?v[c].points:v[c];h._stroke=h.stroke(o,c),h._fill=h.fill(o,c)}function oi(c,d){let h=d?v[c].points:v[c],{
stroke:g,fill:b,clip:w,flags:k,_stroke:S=h._stroke,_fill:C=h._fill,_width:L=h.width}=h._paths;L=Le(L*ke,3);let q=null,F=L%2/2;d&&C==null&&(C=L>0?"#fff":S);let ee=h.pxAlign==1&&F>0;if(ee&&$.translate(F,
F),!d){let ve=It-L/2,ge=Kt-L/2,ce=Rt+L,K=rn+L;q=new Path2D,q.rect(ve,ge,ce,K)}d?ul(S,L,h.dash,h.cap,C,g,b,k,w):Id(c,S,L,h.dash,h.cap,C,g,b,k,q,w),ee&&$.translate(-F,-F)}function Id(c,d,h,g,b,w,k,S,C,L,q){
let F=!1;C!=0&&J.forEach((ee,ve)=>{if(ee.series[0]==c){let ge=v[ee.series[1]],ce=t[ee.series[1]],K=(ge._paths||Vs).band;Xn(K)&&(K=ee.dir==1?K[0]:K[1]);let H,He=null;ge.show&&K&&Km(ce,ft,dt)?(He=ee.fill(
o,ve)||w,H=ge._paths.clip):K=null,ul(d,h,g,b,He,k,S,C,L,q,H,K),F=!0}}),F||ul(d,h,g,b,w,k,S,C,L,q)}let si=rs|va;function ul(c,d,h,g,b,w,k,S,C,L,q,F){Xa(c,d,h,g,b),(C||L||F)&&($.save(),C&&$.clip(C),L&&$.
clip(L)),F?(S&si)==si?($.clip(F),q&&$.clip(q),Xs(b,k),Zs(c,w,d)):S&va?(Xs(b,k),$.clip(F),Zs(c,w,d)):S&rs&&($.save(),$.clip(F),q&&$.clip(q),Xs(b,k),$.restore(),Zs(c,w,d)):(Xs(b,k),Zs(c,w,d)),(C||L||F)&&
$.restore()}function Zs(c,d,h){h>0&&(d instanceof Map?d.forEach((g,b)=>{$.strokeStyle=Ys=b,$.stroke(g)}):d!=null&&c&&$.stroke(d))}function Xs(c,d){d instanceof Map?d.forEach((h,g)=>{$.fillStyle=qo=g,$.
fill(h)}):d!=null&&c&&$.fill(d)}function jd(c,d,h,g){let b=P[c],w;if(g<=0)w=[0,0];else{let k=b._space=b.space(o,c,d,h,g),S=b._incrs=b.incrs(o,c,d,h,g,k);w=g$(d,h,S,g,k)}return b._found=w}function fl(c,d,h,g,b,w,k,S,C,L){
let q=k%2/2;x==1&&$.translate(q,q),Xa(S,k,C,L,S),$.beginPath();let F,ee,ve,ge,ce=b+(g==0||g==3?-w:w);h==0?(ee=b,ge=ce):(F=b,ve=ce);for(let K=0;K<c.length;K++)d[K]!=null&&(h==0?F=ve=c[K]:ee=ge=c[K],$.moveTo(
F,ee),$.lineTo(ve,ge));$.stroke(),x==1&&$.translate(-q,-q)}function Hd(c){let d=!0;return P.forEach((h,g)=>{if(!h.show)return;let b=M[h.scale];if(b.min==null){h._show&&(d=!1,h._show=!1,Do(!1));return}else
h._show||(d=!1,h._show=!0,Do(!1));let w=h.side,k=w%2,{min:S,max:C}=b,[L,q]=jd(g,S,C,k==0?oe:D);if(q==0)return;let F=b.distr==2,ee=h._splits=h.splits(o,g,S,C,L,q,F),ve=b.distr==2?ee.map(H=>ln[H]):ee,ge=b.
distr==2?ln[ee[1]]-ln[ee[0]]:L,ce=h._values=h.values(o,h.filter(o,ve,g,q,ge),g,q,ge);h._rotate=w==2?h.rotate(o,ce,g,q):0;let K=h._size;h._size=on(h.size(o,ce,g,c)),K!=null&&h._size!=K&&(d=!1)}),d}function Bd(c){
let d=!0;return Ya.forEach((h,g)=>{let b=h(o,g,io,c);b!=jn[g]&&(d=!1),jn[g]=b}),d}function Wd(){for(let c=0;c<P.length;c++){let d=P[c];if(!d.show||!d._show)continue;let h=d.side,g=h%2,b,w,k=d.stroke(o,
c),S=h==0||h==3?-1:1,[C,L]=d._found;if(d.label!=null){let Et=d.labelGap*S,Bt=ct((d._lpos+Et)*ke);ei(d.labelFont[0],k,"center",h==2?"top":su),$.save(),g==1?(b=w=0,$.translate(Bt,ct(Kt+rn/2)),$.rotate((h==
3?-qr:qr)/2)):(b=ct(It+Rt/2),w=Bt);let fo=Gu(d.label)?d.label(o,c,C,L):d.label;$.fillText(fo,b,w),$.restore()}if(L==0)continue;let q=M[d.scale],F=g==0?Rt:rn,ee=g==0?It:Kt,ve=d._splits,ge=q.distr==2?ve.
map(Et=>ln[Et]):ve,ce=q.distr==2?ln[ve[1]]-ln[ve[0]]:C,K=d.ticks,H=d.border,He=K.show?K.size:0,Ze=ct(He*ke),$t=ct((d.alignTo==2?d._size-He-d.gap:d.gap)*ke),Pe=d._rotate*-qr/180,Xe=T(d._pos*ke),jt=(Ze+
$t)*S,Ct=Xe+jt;w=g==0?Ct:0,b=g==1?Ct:0;let Xt=d.font[0],an=d.align==1?Xo:d.align==2?ia:Pe>0?Xo:Pe<0?ia:g==0?"center":h==3?ia:Xo,yn=Pe||g==1?"middle":h==2?"top":su;ei(Xt,k,an,yn);let Ht=d.font[1]*d.lineGap,
en=ve.map(Et=>T(i(Et,q,F,ee))),cn=d._values;for(let Et=0;Et<cn.length;Et++){let Bt=cn[Et];if(Bt!=null){g==0?b=en[Et]:w=en[Et],Bt=""+Bt;let fo=Bt.indexOf(`
`)==-1?[Bt]:Bt.split(/\n/gm);for(let Ot=0;Ot<fo.length;Ot++){let ki=fo[Ot];Pe?($.save(),$.translate(b,w+Ot*Ht),$.rotate(Pe),$.fillText(ki,0,0),$.restore()):$.fillText(ki,b,w+Ot*Ht)}}}K.show&&fl(en,K.filter(
o,ge,c,L,ce),g,h,Xe,Ze,Le(K.width*ke,3),K.stroke(o,c),K.dash,K.cap);let vn=d.grid;vn.show&&fl(en,vn.filter(o,ge,c,L,ce),g,g==0?2:1,g==0?Kt:It,g==0?rn:Rt,Le(vn.width*ke,3),vn.stroke(o,c),vn.dash,vn.cap),
H.show&&fl([Xe],[1],g==0?1:0,g==0?1:2,g==1?Kt:It,g==1?rn:Rt,Le(H.width*ke,3),H.stroke(o,c),H.dash,H.cap)}ht("drawAxes")}function Do(c){v.forEach((d,h)=>{h>0&&(d._paths=null,c&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let er=!1,dl=!1,_s=[];function zd(){dl=!1;for(let c=0;c<_s.length;c++)ht(..._s[c]);_s.length=0}function Fo(){er||(uh(ri),er=!0)}function Vd(c,d=!1){
er=!0,dl=d,c(o),ri(),d&&_s.length>0&&queueMicrotask(zd)}o.batch=Vd;function ri(){if(Xr&&(qd(),Xr=!1),Oo&&(Cd(),Oo=!1),Js){if(ze(_,Xo,qe),ze(_,"top",at),ze(_,Hs,oe),ze(_,Bs,D),ze(y,Xo,qe),ze(y,"top",at),
ze(y,Hs,oe),ze(y,Bs,D),ze(p,Hs,Mn),ze(p,Bs,oo),m.width=ct(Mn*ke),m.height=ct(oo*ke),P.forEach(({_el:c,_show:d,_size:h,_pos:g,side:b})=>{if(c!=null)if(d){let w=b===3||b===0?h:0,k=b%2==1;ze(c,k?"left":"\
top",g-w),ze(c,k?"width":"height",h),ze(c,k?"top":"left",k?at:qe),ze(c,k?"height":"width",k?D:oe),ga(c,ko)}else Ut(c,ko)}),Ys=qo=nl=sl=rl=ll=al=il=ol=null,Lt=1,ys(!0),qe!=Eo||at!=so||oe!=gn||D!=ro){Do(
!1);let c=oe/gn,d=D/ro;if(Mt&&!lo&&j.left>=0){j.left*=c,j.top*=d,Io&&xn(Io,ct(j.left),0,oe,D),jo&&xn(jo,0,ct(j.top),oe,D);for(let h=0;h<Zt.length;h++){let g=Zt[h];g!=null&&(Ro[h]*=c,Lo[h]*=d,xn(g,on(Ro[h]),
on(Lo[h]),oe,D))}}if(je.show&&!Qs&&je.left>=0&&je.width>0){je.left*=c,je.width*=c,je.top*=d,je.height*=d;for(let h in _l)ze(Wo,h,je[h])}Eo=qe,so=at,gn=oe,ro=D}ht("setSize"),Js=!1}Mn>0&&oo>0&&($.clearRect(
0,0,m.width,m.height),ht("drawClear"),Q.forEach(c=>c()),ht("draw")),je.show&&Qs&&(tr(je),Qs=!1),Mt&&lo&&(uo(null,!0,!1),lo=!1),le.show&&le.live&&Yt&&($l(),Yt=!1),u||(u=!0,o.status=1,ht("ready")),gs=!1,
er=!1}o.redraw=(c,d)=>{Oo=d||!1,c!==!1?Bn(R,O.min,O.max):Fo()};function pl(c,d){let h=M[c];if(h.from==null){if(yt==0){let g=h.range(o,d.min,d.max,c);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(yt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;c==R&&h.distr==2&&yt>0&&(d.min=mn(d.min,t[0]),d.max=mn(d.max,t[0]),d.min==d.max&&d.max++),U[c]=d,Xr=!0,Fo()}}o.setScale=pl;
let ml,hl,Io,jo,li,ai,Ho,Bo,ii,ci,Ie,Ge,Hn=!1,vt=j.drag,pt=vt.x,mt=vt.y;Mt&&(j.x&&(ml=nn(Rm,y)),j.y&&(hl=nn(Lm,y)),O.ori==0?(Io=ml,jo=hl):(Io=hl,jo=ml),Ie=j.left,Ge=j.top);let je=o.select=rt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),Wo=je.show?nn(Nm,je.over?y:_):null;function tr(c,d){if(je.show){for(let h in c)je[h]=c[h],h in _l&&ze(Wo,h,c[h]);d!==!1&&ht("setSelect")}}o.setSelect=tr;
function Ud(c){if(v[c].show)lt&&ga(Ye[c],ko);else if(lt&&Ut(Ye[c],ko),Mt){let h=No?Zt[0]:Zt[c];h!=null&&xn(h,-10,-10,oe,D)}}function Bn(c,d,h){pl(c,{min:d,max:h})}function bn(c,d,h,g){d.focus!=null&&Yd(
c),d.show!=null&&v.forEach((b,w)=>{w>0&&(c==w||c==null)&&(b.show=d.show,Ud(w),s==2?(Bn(b.facets[0].scale,null,null),Bn(b.facets[1].scale,null,null)):Bn(b.scale,null,null),Fo())}),h!==!1&&ht("setSeries",
c,d),g&&vs("setSeries",o,c,d)}o.setSeries=bn;function Gd(c,d){rt(J[c],d)}function Jd(c,d){c.fill=de(c.fill||null),c.dir=ye(c.dir,-1),d=d??J.length,J.splice(d,0,c)}function Qd(c){c==null?J.length=0:J.splice(
c,1)}o.addBand=Jd,o.setBand=Gd,o.delBand=Qd;function Kd(c,d){v[c].alpha=d,Mt&&Zt[c]!=null&&(Zt[c].style.opacity=d),lt&&Ye[c]&&(Ye[c].style.opacity=d)}let Pn,Wn,co,zo={focus:!0};function Yd(c){if(c!=co){
let d=c==null,h=_n.alpha!=1;v.forEach((g,b)=>{if(s==1||b>0){let w=d||b==0||b==c;g._focus=d?null:w,h&&Kd(b,w?1:_n.alpha)}}),co=c,h&&Fo()}}lt&&Ao&&Pt(iu,xe,c=>{j._lock||(ao(c),co!=null&&bn(null,zo,!0,st.
setSeries))});function wn(c,d,h){let g=M[d];h&&(c=c/ke-(g.ori==1?at:qe));let b=oe;g.ori==1&&(b=D,c=b-c),g.dir==-1&&(c=b-c);let w=g._min,k=g._max,S=c/b,C=w+(k-w)*S,L=g.distr;return L==3?ns(10,C):L==4?Zm(
C,g.asinh):L==100?g.bwd(C):C}function Zd(c,d){let h=wn(c,R,d);return mn(h,t[0],ft,dt)}o.valToIdx=c=>mn(c,t[0]),o.posToIdx=Zd,o.posToVal=wn,o.valToPos=(c,d,h)=>M[d].ori==0?r(c,M[d],h?Rt:oe,h?It:0):l(c,
M[d],h?rn:D,h?Kt:0),o.setCursor=(c,d,h)=>{Ie=c.left,Ge=c.top,uo(null,d,h)};function ui(c,d){ze(Wo,Xo,je.left=c),ze(Wo,Hs,je.width=d)}function fi(c,d){ze(Wo,"top",je.top=c),ze(Wo,Bs,je.height=d)}let bs=O.
ori==0?ui:fi,ws=O.ori==1?ui:fi;function Xd(){if(lt&&le.live)for(let c=s==2?1:0;c<v.length;c++){if(c==0&&Qt)continue;let d=le.values[c],h=0;for(let g in d)$n[c][h++].firstChild.nodeValue=d[g]}}function $l(c,d){
if(c!=null&&(c.idxs?c.idxs.forEach((h,g)=>{Me[g]=h}):nh(c.idx)||Me.fill(c.idx),le.idx=Me[0]),lt&&le.live){for(let h=0;h<v.length;h++)(h>0||s==1&&!Qt)&&ep(h,Me[h]);Xd()}Yt=!1,d!==!1&&ht("setLegend")}o.
setLegend=$l;function ep(c,d){let h=v[c],g=c==0&&se==2?ln:t[c],b;Qt?b=h.values(o,c,d)??In:(b=h.value(o,d==null?null:g[d],c,d),b=b==null?In:{_:b}),le.values[c]=b}function uo(c,d,h){ii=Ie,ci=Ge,[Ie,Ge]=
j.move(o,Ie,Ge),j.left=Ie,j.top=Ge,Mt&&(Io&&xn(Io,ct(Ie),0,oe,D),jo&&xn(jo,0,ct(Ge),oe,D));let g,b=ft>dt;Pn=Re,Wn=null;let w=O.ori==0?oe:D,k=O.ori==1?oe:D;if(Ie<0||yt==0||b){g=j.idx=null;for(let S=0;S<
v.length;S++){let C=Zt[S];C!=null&&xn(C,-10,-10,oe,D)}Ao&&bn(null,zo,!0,c==null&&st.setSeries),le.live&&(Me.fill(g),Yt=!0)}else{let S,C,L;s==1&&(S=O.ori==0?Ie:Ge,C=wn(S,R),g=j.idx=mn(C,t[0],ft,dt),L=I(
t[0][g],O,w,0));let q=-10,F=-10,ee=0,ve=0,ge=!0,ce="",K="";for(let H=s==2?1:0;H<v.length;H++){let He=v[H],Ze=Me[H],$t=Ze==null?null:s==1?t[H][Ze]:t[H][1][Ze],Pe=j.dataIdx(o,H,g,C),Xe=Pe==null?null:s==
1?t[H][Pe]:t[H][1][Pe];if(Yt=Yt||Xe!=$t||Pe!=Ze,Me[H]=Pe,H>0&&He.show){let jt=Pe==null?-10:Pe==g?L:I(s==1?t[0][Pe]:t[H][0][Pe],O,w,0),Ct=Xe==null?-10:X(Xe,s==1?M[He.scale]:M[He.facets[1].scale],k,0);if(Ao&&
Xe!=null){let Xt=O.ori==1?Ie:Ge,an=ut(_n.dist(o,H,Pe,Ct,Xt));if(an<Pn){let yn=_n.bias;if(yn!=0){let Ht=wn(Xt,He.scale),en=Xe>=0?1:-1,cn=Ht>=0?1:-1;cn==en&&(cn==1?yn==1?Xe>=Ht:Xe<=Ht:yn==1?Xe<=Ht:Xe>=Ht)&&
(Pn=an,Wn=H)}else Pn=an,Wn=H}}if(Yt||No){let Xt,an;O.ori==0?(Xt=jt,an=Ct):(Xt=Ct,an=jt);let yn,Ht,en,cn,vn,Et,Bt=!0,fo=xt.bbox;if(fo!=null){Bt=!1;let Ot=fo(o,H);en=Ot.left,cn=Ot.top,yn=Ot.width,Ht=Ot.
height}else en=Xt,cn=an,yn=Ht=xt.size(o,H);if(Et=xt.fill(o,H),vn=xt.stroke(o,H),No)H==Wn&&Pn<=_n.prox&&(q=en,F=cn,ee=yn,ve=Ht,ge=Bt,ce=Et,K=vn);else{let Ot=Zt[H];Ot!=null&&(Ro[H]=en,Lo[H]=cn,hu(Ot,yn,
Ht,Bt),pu(Ot,Et,vn),xn(Ot,on(en),on(cn),oe,D))}}}}if(No){let H=_n.prox,He=co==null?Pn<=H:Pn>H||Wn!=co;if(Yt||He){let Ze=Zt[0];Ze!=null&&(Ro[0]=q,Lo[0]=F,hu(Ze,ee,ve,ge),pu(Ze,ce,K),xn(Ze,on(q),on(F),oe,
D))}}}if(je.show&&Hn)if(c!=null){let[S,C]=st.scales,[L,q]=st.match,[F,ee]=c.cursor.sync.scales,ve=c.cursor.drag;if(pt=ve._x,mt=ve._y,pt||mt){let{left:ge,top:ce,width:K,height:H}=c.select,He=c.scales[F].
ori,Ze=c.posToVal,$t,Pe,Xe,jt,Ct,Xt=S!=null&&L(S,F),an=C!=null&&q(C,ee);Xt&&pt?(He==0?($t=ge,Pe=K):($t=ce,Pe=H),Xe=M[S],jt=I(Ze($t,F),Xe,w,0),Ct=I(Ze($t+Pe,F),Xe,w,0),bs(hn(jt,Ct),ut(Ct-jt))):bs(0,w),
an&&mt?(He==1?($t=ge,Pe=K):($t=ce,Pe=H),Xe=M[C],jt=X(Ze($t,ee),Xe,k,0),Ct=X(Ze($t+Pe,ee),Xe,k,0),ws(hn(jt,Ct),ut(Ct-jt))):ws(0,k)}else bl()}else{let S=ut(ii-li),C=ut(ci-ai);if(O.ori==1){let ee=S;S=C,C=
ee}pt=vt.x&&S>=vt.dist,mt=vt.y&&C>=vt.dist;let L=vt.uni;L!=null?pt&&mt&&(pt=S>=L,mt=C>=L,!pt&&!mt&&(C>S?mt=!0:pt=!0)):vt.x&&vt.y&&(pt||mt)&&(pt=mt=!0);let q,F;pt&&(O.ori==0?(q=Ho,F=Ie):(q=Bo,F=Ge),bs(
hn(q,F),ut(F-q)),mt||ws(0,k)),mt&&(O.ori==1?(q=Ho,F=Ie):(q=Bo,F=Ge),ws(hn(q,F),ut(F-q)),pt||bs(0,w)),!pt&&!mt&&(bs(0,0),ws(0,0))}if(vt._x=pt,vt._y=mt,c==null){if(h){if(vi!=null){let[S,C]=st.scales;st.
values[0]=S!=null?wn(O.ori==0?Ie:Ge,S):null,st.values[1]=C!=null?wn(O.ori==1?Ie:Ge,C):null}vs(ca,o,Ie,Ge,oe,D,g)}if(Ao){let S=h&&st.setSeries,C=_n.prox;co==null?Pn<=C&&bn(Wn,zo,!0,S):Pn>C?bn(null,zo,!0,
S):Wn!=co&&bn(Wn,zo,!0,S)}}Yt&&(le.idx=g,$l()),d!==!1&&ht("setCursor")}let zn=null;Object.defineProperty(o,"rect",{get(){return zn==null&&ys(!1),zn}});function ys(c=!1){c?zn=null:(zn=y.getBoundingClientRect(),
ht("syncRect",zn))}function di(c,d,h,g,b,w,k){j._lock||Hn&&c!=null&&c.movementX==0&&c.movementY==0||(gl(c,d,h,g,b,w,k,!1,c!=null),c!=null?uo(null,!0,!0):uo(d,!0,!1))}function gl(c,d,h,g,b,w,k,S,C){if(zn==
null&&ys(!1),ao(c),c!=null)h=c.clientX-zn.left,g=c.clientY-zn.top;else{if(h<0||g<0){Ie=-10,Ge=-10;return}let[L,q]=st.scales,F=d.cursor.sync,[ee,ve]=F.values,[ge,ce]=F.scales,[K,H]=st.match,He=d.axes[0].
side%2==1,Ze=O.ori==0?oe:D,$t=O.ori==1?oe:D,Pe=He?w:b,Xe=He?b:w,jt=He?g:h,Ct=He?h:g;if(ge!=null?h=K(L,ge)?i(ee,M[L],Ze,0):-10:h=Ze*(jt/Pe),ce!=null?g=H(q,ce)?i(ve,M[q],$t,0):-10:g=$t*(Ct/Xe),O.ori==1){
let Xt=h;h=g,g=Xt}}C&&(d==null||d.cursor.event.type==ca)&&((h<=1||h>=oe-1)&&(h=yo(h,oe)),(g<=1||g>=D-1)&&(g=yo(g,D))),S?(li=h,ai=g,[Ho,Bo]=j.move(o,h,g)):(Ie=h,Ge=g)}let _l={width:0,height:0,left:0,top:0};
function bl(){tr(_l,!1)}let pi,mi,hi,$i;function gi(c,d,h,g,b,w,k){Hn=!0,pt=mt=vt._x=vt._y=!1,gl(c,d,h,g,b,w,k,!0,!1),c!=null&&(Pt(ua,ha,_i,!1),vs(lu,o,Ho,Bo,oe,D,null));let{left:S,top:C,width:L,height:q}=je;
pi=S,mi=C,hi=L,$i=q}function _i(c,d,h,g,b,w,k){Hn=vt._x=vt._y=!1,gl(c,d,h,g,b,w,k,!1,!0);let{left:S,top:C,width:L,height:q}=je,F=L>0||q>0,ee=pi!=S||mi!=C||hi!=L||$i!=q;if(F&&ee&&tr(je),vt.setScale&&F&&
ee){let ve=S,ge=L,ce=C,K=q;if(O.ori==1&&(ve=C,ge=q,ce=S,K=L),pt&&Bn(R,wn(ve,R),wn(ve+ge,R)),mt)for(let H in M){let He=M[H];H!=R&&He.from==null&&He.min!=Re&&Bn(H,wn(ce+K,H),wn(ce,H))}bl()}else j.lock&&
(j._lock=!j._lock,uo(d,!0,c!=null));c!=null&&(Co(ua,ha),vs(ua,o,Ie,Ge,oe,D,null))}function tp(c,d,h,g,b,w,k){if(j._lock)return;ao(c);let S=Hn;if(Hn){let C=!0,L=!0,q=10,F,ee;O.ori==0?(F=pt,ee=mt):(F=mt,
ee=pt),F&&ee&&(C=Ie<=q||Ie>=oe-q,L=Ge<=q||Ge>=D-q),F&&C&&(Ie=Ie<Ho?0:oe),ee&&L&&(Ge=Ge<Bo?0:D),uo(null,!0,!0),Hn=!1}Ie=-10,Ge=-10,Me.fill(null),uo(null,!0,!0),S&&(Hn=S)}function bi(c,d,h,g,b,w,k){j._lock||
(ao(c),tl(),bl(),c!=null&&vs(cu,o,Ie,Ge,oe,D,null))}function wi(){P.forEach(_$),el(o.width,o.height,!0)}xo(Dr,ts,wi);let Vo={};Vo.mousedown=gi,Vo.mousemove=di,Vo.mouseup=_i,Vo.dblclick=bi,Vo.setSeries=
(c,d,h,g)=>{let b=st.match[2];h=b(o,d,h),h!=-1&&bn(h,g,!0,!1)},Mt&&(Pt(lu,y,gi),Pt(ca,y,di),Pt(au,y,c=>{ao(c),ys(!1)}),Pt(iu,y,tp),Pt(cu,y,bi),ka.add(o),o.syncRect=ys);let nr=o.hooks=e.hooks||{};function ht(c,d,h){
dl?_s.push([c,d,h]):c in nr&&nr[c].forEach(g=>{g.call(null,o,d,h)})}(e.plugins||[]).forEach(c=>{for(let d in c.hooks)nr[d]=(nr[d]||[]).concat(c.hooks[d])});let yi=(c,d,h)=>h,st=rt({key:null,setSeries:!1,
filters:{pub:wu,sub:wu},scales:[R,v[1]?v[1].scale:null],match:[yu,yu,yi],values:[null,null]},j.sync);st.match.length==2&&st.match.push(yi),j.sync=st;let vi=st.key,wl=_f(vi);function vs(c,d,h,g,b,w,k){
st.filters.pub(c,d,h,g,b,w,k)&&wl.pub(c,d,h,g,b,w,k)}wl.sub(o);function np(c,d,h,g,b,w,k){st.filters.sub(c,d,h,g,b,w,k)&&Vo[c](null,d,h,g,b,w,k)}o.pub=np;function op(){wl.unsub(o),ka.delete(o),no.clear(),
_a(Dr,ts,wi),f.remove(),xe?.remove(),ht("destroy")}o.destroy=op;function yl(){ht("init",e,t),Za(t||e.data,!1),U[R]?pl(R,U[R]):tl(),Qs=je.show&&(je.width>0||je.height>0),lo=Yt=!0,el(e.width,e.height)}return v.
forEach(Ka),P.forEach(Ld),n?n instanceof HTMLElement?(n.appendChild(f),yl()):n(o,yl):yl(),o}wt.assign=rt;wt.fmtNum=Ea;wt.rangeNum=Fr;wt.rangeLog=Hr;wt.rangeAsinh=Pa;wt.orient=To;wt.pxRatio=ke;wt.join=
ch;wt.fmtDate=Aa,wt.tzDate=wh;wt.sync=_f;{wt.addGap=n$,wt.clipGaps=zr;let e=wt.paths={points:xf};e.linear=Tf,e.stepped=r$,e.bars=l$,e.spline=i$}var Ef=150,cs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],us=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Sn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
l=me(null),i=me(void 0),u=me(e),[f,m]=z(null);u.current=e,Fe(()=>{let p=l.current,_=new wt({...b$(()=>u.current,m),width:p.clientWidth,height:Ef},[[]],p);i.current=_;let y=new ResizeObserver(()=>_.setSize(
{width:p.clientWidth,height:Ef})),x=()=>_.redraw(!1,!0);return y.observe(p),addEventListener("theme",x),document.fonts.ready.then(x),()=>{y.disconnect(),removeEventListener("theme",x),_.destroy()}},[]),
Fe(()=>{let p=o.map(({values:_})=>r?_.map(y=>y===null?y:Math.max(y,cs[0])):_);i.current?.setData([n,...p])},[n]);let $=({values:p})=>(f===null?p.findLast(_=>_!==null):p[f])??null;return a`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Qe(n[f]):_r()}</div>
		</header>
		<div class="legend">
			${o.map(p=>a`
				<span class="key ${p.colour}">${p.label} <b>${s($(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${l} role="img" aria-label="${t}, over time"></div>
	</section>`}function b$(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>us("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,u,f)=>{let m=Math.min(cs.findLastIndex(p=>p<=(u??.01)),cs.length-2),$=cs.find((p,_)=>_>m&&p>=(f??1))??f;return[cs[Math.max(m,0)],$]}}:{
range:(i,u,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,u,f,m,$)=>u.map(p=>$>=86400||Ms(p)==="00:00"?oc(p):Ms(p))},{...r,size:60,space:28,grid:{stroke:()=>us(
"line"),width:1},values:(i,u)=>u.map(f=>f===null?"":s(f)),...o&&{splits:(i,u,f,m)=>cs.filter($=>$>=f&&$<=m),filter:(i,u)=>u}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>us(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${us(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>us(i.colour),filter:w$}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>y$(i,e().marks)]}}}function w$(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function y$(e,t){let{ctx:n,bbox:o}=e,s=wt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=us("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:l,kind:i}of t){let u=Math.min(Math.round(e.valToPos(l,"x",
!0)),o.left+o.width);if(!(u>=o.left))continue;n.beginPath(),n.moveTo(u,o.top),n.lineTo(u,o.top+o.height),n.stroke();let f=Math.max(u,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Of=[["hour","Hour"],["day","Day"],["week","Week"]];function Dn(e){return Of.some(([t])=>t===e.range)?e.range:"hour"}function Fn({range:e}){return a`<${Un} label="Time range" options=${Of} param="range" value=${e} />`}
function fs(e,t){return G(_e("history",{range:e,...t}),e==="hour"?Ne*2:et)}function Jr(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var v$=30;function Ia(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-v$),0)}function ja({from:e,step:t},n){let o=un()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Ia(n,s),l=u=>(u??[]).slice(r,s),i=u=>l(u.map((f,m)=>f===null?f:f*60/(m===u.length-1?Math.min(o,t):t)));return{times:l(n).map((u,f)=>e+(r+f)*t),cut:l,perMinute:i}}function Af(e){let{times:t,cut:n,
perMinute:o}=ja(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function ds({history:e,backlog:t=!0}){let{data:n}=e,o=gt(()=>n&&Af(n),[n]);if(!n||!o)return a`<div class="plots absent"><${ie} of=${e} /></div>`;if(!n.tracked)return a`<${B}>
			<${re} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:_t,tick:On},r=[{label:"In",colour:"faint",values:o.pushed},{label:"Done",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",values:o.
failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],l=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return a`<div class="plots">
		<${Sn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&a`<${Sn} ...${s} title="Backlog" lines=${l} />`}
	</div>`}function ps({history:{data:e}}){let t=gt(()=>e&&Af(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:Se,tick:Se,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return a`<div class="plots">
		<${Sn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Sn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Ha=["concurrency","rate","group_concurrency","group_rate"],Nf=e=>e.endsWith("rate");function Rf(e,t){let n=e[t];return n?typeof n=="string"?n:`${N(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Lf({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Ha.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Rs(i),a`<div class="limit">
		<b>${Rf(t,i)}</b>
		${t[i]!==n[i]&&a`<span class="muted">in place of ${Rf(n,i)}</span>`}
		${e.waits_for===i&&a`<${We} tone="accent">Reached<//>`}
	</div>`]);return a`<${B} title="Limits" aside="for the whole cluster">
		<${dn} rows=${r} />
		${o&&a`<footer>
			<span>The override ends <${Oe} at=${o} /></span>
			<${bt} verb="End override" act=${async()=>(await Ce("DELETE",ue("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function qf({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let l=Ha.filter(u=>r[u]!=="").map(u=>[u,Nf(u)?r[u].replace(/^0$/,""):Number(r[u])]),i=Number(r.for);return await Ce("\
POST",ue("queues",e,"limits"),{for:i,...Object.fromEntries(l)}),`The limits of ${e} are changed for ${Tt(i)}.`},s=Ha.map(r=>a`<${Rn} label=${Rs(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Nf(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return a`<${Kn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Ls} />
	<//>`}function Df({queue:e}){return a`<${Kn} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await Ce("POST",ue("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${Tt(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ls} />
	<//>`}function Ff({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&a`<span class="muted">resumes <${Oe} at=${o} /></span>`}function Qr({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function If({params:e,overview:t}){let n=e.order==="name"?"name":"load",o=Gn(
e),s=G(_e("queues",{match:e.match,order:n,limit:it,offset:o||""}),Ee),r=G("history/queues?range=hour",et),{data:l}=s,i=[["load","Fullest"],["name","A to Z"]],u=e.match?a`<${re} title="No queue has such a name">Try a shorter part of it.<//>`:
a`<${Ba} />`;return a`<${fe} title="Queues">
			<${Dt} label="Find a queue" value=${e.match} />
			<${Un} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${B}>
			${!l&&a`<${ie} of=${s} />`}
			${l?.total===0&&u}
			${!!l?.total&&a`
				<${Wa} queues=${l.queues} unserved=${t.unserved} hour=${r.data} />
				<${Jn} from=${o} total=${l.total} />
			`}
		<//>`}function Ba(){return a`<${re} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, and push a job with <code>pogo_queue_push()</code>.
	<//>`}function Kr({queue:e,unserved:t}){if(e.paused)return a`<${We} tone="warn">Paused<//>`;if(t.includes(e.queue))return a`<${We} tone="bad">No worker<//>`;if(e.held_until)return a`<${We} tone="warn">Held<//>`;
let n=e.waits_for;return n&&a`<span class="badge accent" title="Its jobs wait for ${Qn(n)}">
		${Mr(n)}
	</span>`}var jf=e=>e.paused||!!e.held_until;function Wa({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(u=>[u.queue,u])),r=(u,f,m)=>({title:u,style:`number w6 ${m}`,cell:$=>a`<${Nn} n=${Qr(
$)[f]} href=${E("jobs",{queue:$.queue,state:f})}
			label="${u.toLowerCase()} in ${$.queue}" tone=${f==="failed"?"bad":void 0} />`}),l=u=>{let f=s.get(u.queue);return f&&n?.seconds?_t(f.done*60/n.seconds):Ae},i=[{title:"Queue",cell:u=>a`<div class="with-badge">
				<a class="row" href=${E("queue",{name:u.queue})}>${u.queue}</a>
				<${Kr} queue=${u} unserved=${t} />
			</div>`},r("Ready","ready",""),!o&&r("Delayed","delayed","medium"),!o&&r("Running","reserved","medium"),r("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:u=>u.waiting_since?
zt(u.waiting_since):a`<span class="faint">${Ae}</span>`},!o&&{title:"Done a minute",style:"number w8 large",cell:l},!o&&{title:"Run p95",style:"number w7 large",cell:u=>Se(s.get(u.queue)?.run_p95??null)},
!o&&ot()&&{title:"Actions",style:"buttons w7 medium",cell:u=>a`<${Cs} kind="queues" name=${u.queue} paused=${jf(u)} style="small" />`}];return a`<${Ke} label="Queues" columns=${i} rows=${e}
		id=${u=>u.queue} />`}function Hf({params:e,overview:t}){let{name:n=""}=e,o=G(ue("queues",n),Ee),s=Dn(e),r=fs(s,{queue:n}),l=Yn({queue:n}),{data:i}=o,u=i&&a`
		<${Kr} queue=${i} unserved=${t.unserved} /><${Ff} queue=${i} />
	`,f=a`<${fe} title=${n} above=${["Queues",E("queues")]} badge=${u}>
		${i&&a`
			<${Cs} kind="queues" name=${n} paused=${jf(i)} />
			${t.limits&&a`<${Df} queue=${n} /><${qf} queue=${i} />`}
			<${Fn} range=${s} />
		`}
	<//>`;if(!i)return a`${f}<${ie} of=${o} />`;let m=p=>({value:N(Qr(i)[p]),href:E("jobs",{queue:n,state:p})}),$=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return a`${f}
		<div class="figures">
			<${we} label="Ready" ...${m("ready")} note="wait for ${$}" />
			<${we} label="Oldest wait" value=${i.waiting_since?zt(i.waiting_since):Ae}
				note="of those" />
			<${we} label="Delayed" ...${m("delayed")} note="are not due yet" />
			<${we} label="Running" ...${m("reserved")} note="now" />
			<${we} label="Failed" ...${m("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${we} label="Completed" ...${m("completed")} note="are kept" />
		</div>
		<div class="restraints"><${Lf} queue=${i} /><${nu} queue=${i} /></div>
		<${ds} history=${r} />
		<${ps} history=${r} />
		<${Zn} polled=${l} filter=${{queue:n}} />`}var Yr=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Bf(e,t){let n=_e("jobs",e),[o,s]=z(Yr(n)),r=me(o),l=me(new AbortController),i=m=>s(r.current=m);async function u(m,$){
l.current.abort();let{signal:p}=l.current=new AbortController;for(let _=m;_.searching;){try{let y=Math.min($-_.jobs.length,4*it),x=await kn(_e("jobs",{...e,limit:y,cursor:_.cursor??""}),p),T=new Set(_.
jobs.map(v=>v.id)),A=[..._.jobs,...x.jobs.filter(v=>!T.has(v.id))];_={of:n,jobs:A,scanned:_.scanned+x.scanned,total:x.total,cursor:x.next_cursor,requests:_.requests+1,searching:x.next_cursor!==null&&A.
length<$}}catch(y){_={...r.current,searching:!1,problem:nt(y)}}if(p.aborted)return;i(_)}}Fe(()=>{i(Yr(n));let m=Bl(async($,p)=>{let{jobs:_,requests:y,searching:x,cursor:T,problem:A}=r.current,v=y<=1&&
!x&&(T===null||_.length>=it||!!A),P=Math.max(_.length,Ps().rows??0,it);(p||v&&!Jo(t.current))&&await u(Yr(n),P)},Ee*1.5);return()=>{m(),l.current.abort()}},[n]);let f=o.of===n?o:Yr(n);return Wl(f.searching&&
f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),br({rows:f.jobs.length+it}),u(r.current,f.jobs.length+it)},stop(){l.current.abort(),i({...r.current,searching:!1})}}}var k$={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Wf({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,l=Object.
keys(e).filter(P=>P!=="queue"&&P!=="state"),{data:i}=G(n?ue("queues",n):"",Ee),u=n?i?.queue===n&&Qr(i):t.jobs,f=o==="failed"&&!s&&ra(e),m=ra(e)?{...e,state:""}:{queue:n,reason:s},$=Yn(f||s?m:void 0),p=me(
null),_=Bf(e,p),y=fn($.data?.reasons.find(({key:P})=>P===s)?.label??""),x=Or(e,y).filter(({key:P})=>P!=="state"),T=n&&i&&a`<${Kr} queue=${i} unserved=${t.unserved} />`,A=l.length===0&&u,v=_.jobs.some(
P=>P.waits_for==="group_hold");return a`<${fe} title="Jobs" above=${n&&[n,E("queue",{name:n})]} badge=${T}>
			${n&&r&&t.limits&&a`<${aa} queue=${n} group=${r} held=${v} />`}
			<${eu} filter=${e} reason=${y} />
		<//>
		<${x$} queue=${n} />
		<${Qc} filter=${e} reloadedAt=${t.reloaded_at} />
		${x.length>0&&a`<div class="chips">
			${x.map(({key:P,label:M,value:J})=>a`<a class="chip" href=${be({[P]:""})} title=${J}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${M}</span>
				<bdi>${J}</bdi>
				<${qt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${be({state:"",reason:""})} aria-current=${!o}>
				All <span>${A&&N(Object.values(A).reduce((P,M)=>P+M))}</span>
			</a>
			${Object.entries(An).map(([P,M])=>a`
				<a aria-current=${P===o} href=${be({state:P,reason:P==="failed"?s:""})}>
					${M} <span>${A&&N(A[P])}</span>
				</a>
			`)}
		</nav>
		${f&&($.data?.reasons.length??0)>1&&a`
			<${Zn} polled=${$} filter=${e} most=${4} />
		`}
		<div ref=${p}><${T$} results=${_} state=${o} narrowed=${l.length>0} /></div>`}function x$({queue:e=""}){let[t,n]=z(e),[o,s]=z(!1);St(()=>n(e),[e]);let r=G(o?_e("queues",{match:t.trim(),order:"load",
limit:20}):"",et);function l(i){i.preventDefault();let{field:u,words:f}=i.target;Go(be({queue:t.trim(),...f.value.trim()&&{[u.value]:f.value.trim()}})),f.value=""}return a`<form class="search" role="search" onSubmit=${l}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(k$).map(([i,u])=>a`<option value=${i}>${u}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>a`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var S$=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function T$({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:l,total:i,requests:u,problem:f}=e,m=[{title:"Job",cell:_=>a`<${M$} job=${_} withState=${!t} />`},{title:"Queue",style:"w9 medium",cell:_=>a`<a class="quiet" href=${be({queue:_.queue})}>${_.
queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:_=>Yo(_)?`${_.attempts}/${Yo(_)}`:_.attempts},{title:S$.get(t)??"When",style:"number w7 muted",cell:_=>Sr(_)?"no time-out":a`<${Oe} at=${_.
ended_at??_.reserved_at??_.due_at??_.pushed_at} />`},ot()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:_=>a`<${Cr} job=${_} inRow />`}],$=u>0&&r!==null,p=n?`${Y(o.length,"job")} fo\
und in ${N(l)} of ${N(Math.max(i,l))}`:`${N(o.length)} of ${N(i)}`;return a`<${B}>
		${f&&(nt(f).status===404?a`<${re} title="No queue has this name">
				Look in <a href=${be({queue:""})}>all queues</a>, or see <a href=${E("queues")}>their names</a>.
			<//>`:a`<${ae} tone="bad">${he(f.message)}<//>`)}
		${n&&$&&a`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${p}</span>
			<progress aria-label="Searched" value=${Math.min(l/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&a`
			<${Ke} label="Jobs" columns=${m} rows=${o} id=${_=>_.id} />
			<footer>
				<span>${$?p:Y(o.length,"job")}</span>
				${$&&a`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${u===0&&!f&&a`<div class="loading"></div>`}
		${o.length===0&&r===null&&a`<${C$} state=${t} narrowed=${n} />`}
	<//>`}function M$({job:e,withState:t}){let n=gt(()=>xr(e.payload),[e.payload]),o=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${Qn(e.waits_for)}`;return a`<div class="with-badge">
			<a class="row" href=${kt(e)}>${e.name?a`<${tn} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&a`<${Pr} job=${e} />`}
			${e.original_id!==e.id&&a`<${We}>Retried<//>`}
		</div>
		${n&&a`<p class="arguments">${n}</p>`}
		${e.awaits&&a`<p class="muted"><${Ds} awaits=${e.awaits} /></p>`}
		${(e.group||o)&&a`<p class="grouped muted">
			${e.group&&a`<a class="tag" href=${be({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${o}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&a`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${fn(e.reason)}</p>
		`}`}var P$=new Map([["ready",["No job is waiting","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, their next attempt or a signa\
l."]],["reserved",["No job is running","This list follows the workers, and fills when they have work."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry \
or delete it."]],["completed",["No completed jobs","Each queue keeps its latest ones: max_completed says how many."]]]);function C$({state:e,narrowed:t}){if(t)return a`<${re} title="No job matches">
			${e?a`Remove a filter, or <a href=${be({state:"",reason:""})}>look in all states</a>.`:"Remove a filter. Of completed jobs only the latest are kept."}
		<//>`;let[n,o]=P$.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return a`<${re} title=${n}>${o}<//>`}function Uf({params:{prefix:e,from:t},overview:n}){return n.locks?a`<${fe} title="Locks"><${Dt} label="Name begins with" param="prefix" value=${e} /><//>
		<${E$} />
		<${O$} prefix=${e} from=${t} />`:a`<${fe} title="Locks" />
			<${B}>
				<${re} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${E("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var zf=.9;function E$(){let{data:e}=G("kv",Ee);if(!e)return a`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,l=Object.entries({locks:t,values:n}).map(
([u,f])=>({name:u,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Wt(f.bytes)} of ${Wt(o.bytes)}`})),i=`of at most ${On(o.keys)}`;return a`${l.map(({name:u,share:f})=>f>=zf&&a`<${ae} tone="warn">
			<b>The space for ${u} is ${Ts(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${we} label="Locks held" value=${N(t.keys)} note=${i} />
			<${we} label="Waiting for a lock" value=${N(s)} note="calls on this node" />
			<${we} label="Locks taken" value=${N(r.acquired)}
				note="so far; ${On(r.forced)} freed by force" />
			<${we} label="Values" value=${N(n.keys)} note=${i} />
			${l.map(({name:u,share:f,note:m})=>a`<${we} label="Space used by ${u}"
				value=${Ts(f)} note=${m} tone=${f>=zf?"warn":void 0} />`)}
		</div>`}function O$({prefix:e,from:t}){let n=G(_e("locks",{prefix:e,cursor:t,limit:it}),Ee),o=Ko();if(!n.data)return a`<${B}><${ie} of=${n} /><//>`;let{locks:s,cursor:r,now:l}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:u})=>a`<${R$} name=${u} />`},{title:"Holder",style:"holder",cell:({name:u,origin:f,node:m,owner:$,holder:p})=>a`<${L$} origin=${f} />
				<p class="muted" title="Owner ${$}">on <bdi>${o(m)}</bdi>, owner <bdi>${$}</bdi></p>
				<${q$} state=${p} name=${u} />`},za("Held for","w7",({since:u})=>a`
			<time datetime=${u} title="Since ${Qe(Z(u))}">${zt(u)}</time>
		`),za("Expires","w9",u=>a`<${D$} lock=${u} at=${l} />`),za("Fence","w8 muted",({fence:u})=>a`<span title="Fencing number ${u}">${u}</span>`),ot()&&{title:"Actions",style:"buttons w6",cell:u=>a`<${F$} lock=${u} />`}];
return a`<div class="locks"><${B}>
		${s.length===0?a`<${A$} prefix=${e} paged=${!!(t||r)} />`:a`<${Ke} label="Locks" columns=${i} rows=${s}
				id=${u=>u.name} />`}
		${(t||r)&&a`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&a`<a class="button" href=${be({from:""})}>First</a>`}
				${r&&a`<a class="button" href=${be({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function za(e,t,n){return{title:e,style:`number ${t}`,cell:o=>a`<p class="repeated">${e}</p>${n(o)}`}}function A$({prefix:e,paged:t}){return t?a`<${re} title="No lock on this page">They were released, or have expired.<//>`:
e?a`<${re} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${be({prefix:""})}>all locks</a>.
		<//>`:a`<${re} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Gf="laravel_unique_job:",N$=[[Gf,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function R$({name:e}){let[t,n]=N$.find(([s])=>e.
includes(s))??[];if(!t)return a`<bdi>${Zr(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return a`<bdi><span class="muted">${Zr(o)}</span>${Zr(e.slice(o.length))}</bdi>
		<a class="tag" href=${be({prefix:o,from:""})}>${n}</a>`}function Zr(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>a`${t}<wbr />`)}function L$({origin:e}){if(!e)return a`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?kt(e):t==="schedule"&&E("schedule",{name:n}),r=a`<${tn} name=${n||o} />`;return a`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?a`<a href=${s}>${r}</a>`:r}
	</div>`}var Vf={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: it is a page of php-fpm, or took the lock over HTTP."}};function q$({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Vf[e]??Vf.unknown,r=e==="ended"&&t.includes(Gf);return a`<p class="holder-state" title=${s}><${We} tone=${r?"calm":o}>${n}<//></p>`}function D$({lock:{expires_in:e,
tied:t},at:n}){let o=Z(n)+(e??0),s=o-un()<1?"now":`in ${Tt(o-un())}`;return a`${e!==null&&a`<span title=${Qe(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&a`<p class="muted">or with its job</p>`}`}function F$({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let l=await Ce("POST","locks/force-release",{name:e,fence:n});return l.
ok?{text:"Released the lock."}:l.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=a`<b><bdi>${Zr(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return a`<${bt} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var I$=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Jf=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Qf=e=>G(_e("history/names",{range:e}),Ne*2),Kf=(e,t)=>t?_t(e.done*60/t):
Ae,Yf=({done:e,failed:t})=>t?`${_t(Math.round(t*1e3/(e+t))/10)}%`:Ae;function Zf({params:e,overview:t}){let n=Dn(e),o=Qf(n),s=I$.find(_=>_===e.order)??"done",r=Gn(e),{rows:l=[],other:i=null,seconds:u=0}=o.
data??{},f=l.filter(_=>Qo(_.name||_.queue,e.match)).sort((_,y)=>(y[s]??-1)-(_[s]??-1));i&&!e.match&&f.push(i);let m=(_,y,x)=>({title:_,order:y,style:`number w7 ${x}`,cell:T=>Se(T[y])}),$=[{title:"Name",
cell:_=>_===i?a`<span class="muted">All others</span>`:a`<a class="row"
						href=${E("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?a`<${tn} name=${_.name} />`:a`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>`},{title:"Done",order:"done",style:"number w6",cell:_=>N(_.done)},{title:"A minute",style:"number w6 large",cell:_=>Kf(_,u)},{title:"Failed",order:"failed",style:"number w6",cell:_=>_===i?N(_.
failed):a`<${Nn} n=${_.failed} tone="bad" label="failed"
					href=${E("jobs",{state:"failed",...Jf(_)})} />`},{title:"Share",style:"number w5 large muted",cell:Yf},m("Wait p50","wait_p50","large"),m("Wait p95","wait_p95","medium"),m("Run p50","run_p50","me\
dium"),m("Run p95","run_p95","small")],p=e.match?"No job has had such a name":`No jobs in the last ${n}`;return a`<${fe} title="Names">
			<${Dt} label="Find a name" value=${e.match} />
			<${Fn} range=${n} />
		<//>
		${!t.names&&a`<${ae} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${B}>
			${!o.data&&a`<${ie} of=${o} />`}
			${o.data&&f.length===0&&a`<${re} title=${p}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${f.length>0&&a`
				<${Ke} label="Names" columns=${$} order=${s} rows=${f.slice(r,r+it)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Jn} from=${r} total=${f.length} />
			`}
		<//>`}function Xf({params:e}){let{name:t="",queue:n=""}=e,o=Jf(e),s=Dn(e),r=fs(s,o),l=Yn(o),{data:i}=Qf(s),u=i?.rows.find(m=>m.name===t&&(t||m.queue===n)),f=["Names",E("names",{range:e.range})];return a`<${fe} title=${t||
`Unnamed in ${n}`} above=${f}>
			<a class="button" href=${E("jobs",o)}>Show its jobs</a>
			<${Fn} range=${s} />
		<//>
		<div class="figures">
			<${we} label="Done" value=${u?N(u.done):Ae}
				note="${u&&i?Kf(u,i.seconds):0} a minute"
				href=${E("jobs",{state:"completed",...o})} />
			<${we} label="Failed" value=${u?N(u.failed):Ae}
				note=${u?.failed?`${Yf(u)} of those that ended`:`in the last ${s}`}
				tone=${u?.failed?"bad":void 0} href=${E("jobs",{state:"failed",...o})} />
			<${we} label="Wait p50" value=${Se(u?.wait_p50??null)} note="half start sooner" />
			<${we} label="Wait p95" value=${Se(u?.wait_p95??null)} note="1 in 20 waits longer" />
			<${we} label="Run p50" value=${Se(u?.run_p50??null)} note="half are quicker" />
			<${we} label="Run p95" value=${Se(u?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${ds} history=${r} backlog=${!1} />
		<${ps} history=${r} />
		<${Zn} polled=${l} filter=${o} />`}var j$=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],H$=["failed","requests","p50","p95"],ed=5;function td({params:e}){let{since:t="1h",route:n=""}=e,o=G(_e("pages",{since:t,
route:n}),["reload","1h"].includes(t)?Ee:et),{data:s}=o,r=n?["Pages",E("pages",{since:e.since})]:void 0,l=a`<${fe} title=${n||"Pages"} above=${r}>
		${!n&&a`<${Dt} label="Find a route" value=${e.match} />`}
		<${Un} label="Time range" options=${j$} param="since" value=${t} />
	<//>`;return s?a`${l}
		${s.missing.map(({node:i,reason:u})=>a`<${ae} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${he(u)}
		<//>`)}
		<${ld} sums=${s.total} label="Requests" note="since ${Qe(Z(s.since))}" />
		<${B$} pages=${s} params=${e} />
		${s.errors.length>0&&a`<${W$} errors=${s.errors.filter(i=>sd(i,e))} />`}
		<${V$} range=${z$(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&a`<${U$} nodes=${s.nodes} />`}`:a`${l}<${ie} of=${o} />`}function nd({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${Y(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return a`<${ld} sums=${e} label="Pages" note=${t} href=${E("pages")} />`}function*od({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:l}){let i=E("pages",{since:"reload"}),u=`in the last ${e/60} minutes`;if(o>0){let f=o<n?N(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${N(
n)} of ${Y(t,"page")} failed ${u}.`,advice:`${f} of them since the last reload${r?`, most often ${Va(r)}`:""}.`}}else if(s>0){let f=`${Y(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${u}.`}}else if(n>0){let f=`${Y(n,"page")} failed ${u}.`;yield{tone:"calm",href:E("pages"),text:f,advice:"None has since the last reload."}}if(l.length>0){let f=`\
The pages of ${Y(l.length,"node")} are not counted here.`;yield{tone:"calm",href:E("pages"),text:f,advice:he(l[0].reason)}}}var Va=({method:e,route:t})=>`${e} ${t}`,sd=(e,t)=>Qo(Va(e),t.match),rd=({failed:e,
requests:t})=>e?Ts(e/t):Ae;function ld({sums:e,label:t,note:n,href:o}){return a`<div class="figures four">
		<${we} label=${t} value=${N(e.requests)} note=${n} href=${o} />
		<${we} label="Failed pages" value=${N(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${rd(e)} of them`:"no 5xx"} href=${o} />
		<${we} label="Page time p50" value=${Se(e.p50)} note="half are quicker" href=${o} />
		<${we} label="Page time p95" value=${Se(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var ad=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>N(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?a`<b class="bad">${N(e)}</b>`:a`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:rd},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>Se(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>Se(e.p95)}];function id({
route:e}){return a`<a class="row route" href=${be({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function B$({pages:{routes:e,other:t},params:n}){let o=H$.find(i=>i===n.order)??"failed",s=Gn(n),r=e.filter(i=>sd(i,n)).sort((i,u)=>(u[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let l=[{title:"Route",cell:i=>i.route?a`<${id} route=${i} />`:a`<span class="muted">All others</span>`},...ad];return a`<${B}>
		${r.length===0&&a`<${re} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&a`
			<${Ke} label="Routes" columns=${l} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${Va(i)}`} />
			<${Jn} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&a`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function W$({errors:e}){let[t,n]=z(!1),o=me(null),s=me(e);if(Jo(o.current)||(s.current=e),e.length===0)return null;let r=e.length>ed&&a`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${N(e.length)}`}
	</button>`;return a`<${B} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,ed)).map(l=>a`<li>
				<div>
					<${We} tone="bad">${l.status}${l.status<500&&", cut off"}<//>
					<${id} route=${l} />
					<span class="muted"><${Oe} at=${l.at} /> on <bdi>${l.node}</bdi></span>
				</div>
				<p class=${l.message?"":"muted"}>${l.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function z$(e){let t=(un()-Z(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function V$({range:e,route:t}){let n=G(_e("history/pages",{range:e,route:t}),e==="hour"?Ne*2:et),{data:o}=n,s=gt(()=>o&&
ja(o,o.requests),[o]);if(!o||!s)return a`<div class="plots absent"><${ie} of=${n} /></div>`;let r={times:s.times,marks:o.marks},l=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return a`<div class="plots">
		<${Sn} ...${r} title="Pages a minute" lines=${l} format=${_t} tick=${On} />
		<${Sn} ...${r} title="Page time" lines=${i} format=${Se} tick=${Se} log />
	</div>`}function U$({nodes:e}){let t=[{title:"Node",cell:n=>a`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>a`<${Oe} at=${n.since} />`},...ad.map(n=>({...n,order:void 0}))];
return a`<${B} title="By node">
		<${Ke} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var G$=4;function ud({overview:e}){let t=G("doctor",et),n=G("notices",et),[o,s]=z(!1),r=Q$(e,n.data?.open??[],t.data?.findings??[]),l=r.filter(({tone:y})=>y!=="calm"),i=Math.min(Math.max(l.length,2),G$),
u=l[0]?.tone??"good",f=l.length?`${Y(l.length,"thing needs","things need")} attention`:"All is well",m=Y(e.nodes.total,"node"),$=Y(e.queues.total,"queue"),p=Y(e.processes.total,"worker process","worke\
r processes"),_=(o?r:r.slice(0,i)).map(({tone:y,text:x,advice:T,href:A})=>a`<li class=${y}>
		<p>${A?a`<a href=${A}>${x}</a>`:a`<b>${x}</b>`} <span class="muted">${T}</span></p>
	</li>`);return a`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${u}><${qt} name=${u} />${f}</h2>
			<div class="aside">${m} · ${$} · ${p}</div>
		</header>
		${r.length>0&&a`<ul>${_}</ul>`}
		${r.length>i&&a`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":J$(l.length-i,r.length-Math.max(l.length,i))}
			</button>
		</footer>`}
	</section>`}function J$(e,t){return`Show ${[e>0&&`${e} more`,t>0&&Y(t,"hint")].filter(Boolean).join(", and ")}`}function Q$(e,t,n){let o=[...K$(e),...Y$(e,t),...Z$(e.notes,n)],s=["bad","warn","calm"];
return[...od(e.pages),...o].sort((r,l)=>s.indexOf(r.tone)-s.indexOf(l.tone))}function*K$({nodes:e,ready:t,reason:n,names:o}){let s=E("cluster");e.leader?t||(yield{tone:"bad",href:s,text:"This node is \
not ready.",advice:he(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voters are up."};let r=e.leader?"The others go on without it. Start it\
 again, or replace it.":"Start it again.";for(let l of e.down)yield{tone:"bad",href:s,text:`Node ${l} is down.`,advice:r};for(let l of o?e.silent:[])yield{tone:"warn",href:s,text:`Node ${l} does not a\
nswer.`,advice:"It may hang, or be overloaded."}}function*Y$({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:E("queue",{name:r}),text:`No worker takes the jobs of ${r}\
.`,advice:"Add the queue to a [[worker]], and reload the configuration."};for(let r of t.failing)yield{tone:"warn",href:E("schedule",{name:r}),text:`The schedule ${r} is failing.`,advice:"Its runs sho\
w why."};for(let r of t.paused_names)yield{tone:"warn",href:E("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"Its slots get no job until you resume it."};for(let{kind:r,subject:l,text:i}of s){
let u={tone:"warn",text:he(i)};if(r==="wait"&&!e.includes(l)){let f=n.limited.find(({queue:m})=>m===l);yield{...u,href:E(l?"queue":"queues",{name:l}),advice:f?`Its jobs wait for ${Qn(f.waits_for)}, so\
 more processes would not help.`:"Give its worker more processes, or look for slow jobs."}}else if(r==="failures")yield{...u,href:E("jobs",{state:"failed",queue:l}),advice:o.failed?"Mend the cause, th\
en retry them.":"None of them is left."};else if(r==="schedule_missed"){let f=E(l?"schedule":"schedules",{name:l}),$=(l?t.missed.includes(l):t.missed.length>0)?"Back-fill it, if that work is still nee\
ded.":"It goes on with its next slot.";yield{...u,href:f,advice:$}}}if(o.failed>0){let r=`${Y(o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:E("jobs",{state:"failed"}),text:r,advice:"\
Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"calm",href:E("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume i\
t."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":".");yield{tone:"calm",href:E("queues"),text:`${Y(n.paused_total,"queue")} are paused:`,advice:r}}}var cd=/^(?:member .* cannot be reached|process \d+ is not ready|no worker )/;
function*Z$(e,t){for(let{check:n,level:o,text:s,advice:r}of t)if(!(o==="ok"||/^queues?\b/.test(n)||n==="failed pages")&&!(cd.test(s)||r==="do what the line says"))if(n==="node")yield{tone:o==="problem"?
"bad":"warn",text:he(s),advice:he(r)};else{let l=`${n[0].toUpperCase()}${n.slice(1)}:`;yield{tone:o==="problem"?"bad":"calm",text:l,advice:`${s}. ${he(r)}`}}for(let n of e.filter(o=>!cd.test(o))){let[
,o=n,s=""]=/^(.{12,}?)[:.] (.*)$/s.exec(n)??[];t.some(r=>r.text.startsWith(o)&&r.text!==n)||(yield{tone:"warn",text:he(o),advice:he(s)})}}function fd({params:e,overview:t}){let n=Dn(e),o=fs(n),s=G(n==="hour"?"":"history?range=hour",Ee*5),r=o.data?.step===10?o.data:s.data,l=G("queues?order=load&limit=6",Ee*2),i=Yn({}),{jobs:u,oldest:f,processes:m}=t;
return a`<${fe} title="Overview"><${Fn} range=${n} /><//>
		<${ud} overview=${t} />
		<div class="figures">
			<${we} label="In" value=${_t(Jr(r,"pushed"))}
				note="jobs a minute" href=${E("names")} />
			<${we} label="Done" value=${_t(Jr(r,"done"))}
				note="jobs a minute" href=${E("jobs",{state:"completed"})} />
			<${we} label="Ready" value=${N(u.ready)}
				note="and ${N(u.delayed)} delayed" href=${E("jobs",{state:"ready"})} />
			<${we} label="Oldest wait" value=${f?zt(f.since):Ae}
				note=${f?`in ${f.queue}`:u.ready?"all are paused or parked":"no job waits"}
				href=${f?E("queue",{name:f.queue}):E("queues")} />
			<${we} label="Running" value=${N(u.reserved)}
				note="on ${Y(m.total,"process","processes")}" href=${E("workers")} />
			<${we} label="Failed" value=${N(u.failed)} tone=${u.failed?"bad":void 0}
				note="${_t(Jr(r,"failed"))} more a minute" href=${E("jobs",{state:"failed"})} />
		</div>
		<${nd} pages=${t.pages} />
		<${ds} history=${o} />
		<div class="halves">
			<${Zn} polled=${i} />
			<${B} title="Fullest queues" aside=${a`<a href=${E("queues")}>All queues</a>`}>
				${!l.data&&a`<${ie} of=${l} />`}
				${l.data?.total===0&&a`<${Ba} />`}
				${!!l.data?.total&&a`
					<${Wa} queues=${l.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${ps} history=${o} />`}function dd({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=G(t?ue("schedules",e,"missed"):"",Ne),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let l=Y(o.slots.length,
"slot"),i=s===r?`of ${Qe(Z(s))}`:`from ${Qe(Z(s))} to ${Qe(Z(r))}`,u=async()=>{let{ids:$}=await Ce("POST",_e(ue("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${Y($.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${l} of ${e}?`,`Each slot ${i} gets a job, the oldest first.`,"Cancel"],m=a`<${bt} verb="Back-fill ${l}" act=${u} ask=${f} style="primary" />`;return a`<${B} title="Missed slots" aside=${ot()&&
m}>
		<p class="inside">
			${o.more?"The first ":""}${l} ${i} got no job: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var pd=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function md({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Ua=e=>!!(e.failing_since||e.refused||e.uncomputable);function hd({
schedule:e}){return e.paused?a`<${We} tone="warn">Paused<//>`:Ua(e)&&a`<${We} tone="bad">Failing<//>`}function $d({schedule:{name:e,queue:t,paused:n},style:o}){return a`<${bt} verb="Run now" of=${e} act=${async()=>{
let{id:r}=await Ce("POST",ue("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,href:kt({queue:t,id:r})}}} style=${o??"primary"} />
		<${Cs} kind="schedules" name=${e} paused=${n} style=${o} />`}function gd({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${Y(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,l)=>r==="1"?`M${l} 0h1v1h-1z`:"").join("");return a`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function _d({upcoming:e}){let t=e?[32,64].map(n=>`${Ms(e.from+n*e.step)} ${_r()}`):[];return a`<span class="hours">${["Now",...t,"+24 h"].map(n=>a`<span>${n}</span>`)}</span>`}function bd({params:e}){
let t=G("schedules",Ne),n=G("schedules/upcoming",et*4),o=Gn(e),s=(t.data?.schedules??[]).filter(u=>Qo(u.name,e.match)).sort((u,f)=>Number(Ua(f)||f.paused)-Number(Ua(u)||u.paused)),l=[{title:"Schedule",
cell:u=>a`<div class="with-badge">
					<a class="row" href=${E("schedule",{name:u.name})}>${u.name}</a>
					<${hd} schedule=${u} />
				</div>
				<p class="arguments">${md(u)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:u})=>{let[f,m]=pd.get(u?.outcome??"")??[Ae,"faint"];return a`<span class=${m}>${f}</span>
			${u&&a`<p class="muted"><${Oe} at=${u.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:u=>a`<${Oe} at=${u.next_at} />`},{title:a`<${_d} upcoming=${n.data} />`,style:"quarter medium",cell:u=>a`<${gd} upcoming=${n.
data} name=${u.name} />`},ot()&&{title:"Actions",style:"buttons w11 medium",cell:u=>a`<${$d} schedule=${u} style="small" />`}],i=e.match?"No schedule has such a name":"No schedules yet";return a`<${fe} title="Schedules"><${Dt} label="Find a schedule" value=${e.
match} /><//>
		<${B}>
			${!t.data&&a`<${ie} of=${t} />`}
			${t.data&&s.length===0&&a`<${re} title=${i}>
				Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
			<//>`}
			${s.length>0&&a`
				<${Ke} label="Schedules" columns=${l} rows=${s.slice(o,o+it)}
					id=${u=>u.name} />
				<${Jn} from=${o} total=${s.length} />
			`}
		<//>`}function wd({params:{name:e=""}}){let t=G("schedules",Ne),n=G(ue("schedules",e,"history"),Ee*2),o=G(`${ue("schedules",e,"next")}?limit=5`,Ne),s=G("schedules/upcoming",et*4),r=Ko(),l=t.data?.schedules.
find(p=>p.name===e),i=l&&a`<${hd} schedule=${l} />`,u=a`<${fe} title=${e} above=${["Schedules",E("schedules")]} badge=${i}>
		${l&&a`<${$d} schedule=${l} />`}
	<//>`;if(!l)return a`${u}<${ie} of=${t.data?n:t} />`;let f=n.data?.runs,m=[["Rule",a`<code>${md(l)}</code>`],["Queue",a`<a href=${E("jobs",{queue:l.queue})}>${l.queue}</a>`],["Fired",N(l.fired)],["Fa\
iled",l.failed>0&&N(l.failed)],["Failing since",l.failing_since&&Qe(Z(l.failing_since))],["Skipped",l.skipped>0&&`${N(l.skipped)}, because a run was not over`],["Missed",l.last_missed_at&&`${N(l.missed)}\
, the last ${gr(l.last_missed_at)}: ${l.missed_reason}`]],$=o.data?.next.map(p=>[Qe(Z(p)),a`<${Oe} at=${p} />`])??[];return a`${u}
		${(l.refused||l.uncomputable)&&a`<${ae} tone="bad">${he(l.refused||l.uncomputable)}<//>`}
		${l.paused&&a`<${ae} tone="warn"><b>This schedule is paused.</b> Its slots get no job.<//>`}
		<${dd} schedule=${l} />
		<div class="job">
			<${B} title="Runs">
				${!f&&a`<${ie} of=${n} />`}
				${f?.length===0&&a`<${re} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!f?.length&&a`<ol class="timeline">
					${f.map((p,_)=>a`
						<${X$} key=${p.job} run=${p} queue=${l.queue} nameOf=${r} open=${_===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${B} title="Details"><${dn} rows=${m} /><//>
				<${B} title="The next 24 hours">
					<div class="inside">
						<${gd} upcoming=${s.data} name=${e} />
						<${_d} upcoming=${s.data} />
					</div>
					<${dn} rows=${$} />
					${o.data?.next.length===0&&a`<${re} title="No further run">
						${l.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function X$({run:e,queue:t,open:n,nameOf:o}){let[s,r]=pd.get(e.outcome)??[e.outcome,"calm"],l=e.started_at??e.slot,i=[e.ended_at&&`after ${Se(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return a`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${kt({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${l&&a`<span class="muted">${Qe(Z(l))}</span>`}
		</header>
		${e.outcome!=="ok"&&a`<${Fs} text=${e.reason||e.cut_off} open=${n} />`}
		<${na} text=${e.output} open=${n} />
	</li>`}var Ga=`pogod wanted ${location.pathname}`,eg=10*6e4;function tg(e){_o(t=>t.setItem(Ga,`${Date.now()} ${e}`))}function ng(){let[,e,t=""]=/^(\d+) (.*)$/.exec(_o(n=>n.getItem(Ga))??"")??[];return _o(n=>n.
removeItem(Ga)),Date.now()-Number(e)<eg?t:""}function yd({address:{view:e,params:t},onDone:n}){let[o,s]=z({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Zi(i),await n();let u=ng();
e==="sign-in"&&$o(t.view?`#/${t.view}`:u||E(""))}catch(u){s({busy:!1,refusal:he(nt(u).message)})}}Fe(()=>{e!=="sign-in"&&tg(E(e,t))},[e,t]),Fe(()=>{e!=="sign-in"||!t.code||($o(E("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function l(i){i.preventDefault();let u=new FormData(i.target).get("token");o.busy||r({token:String(u).trim()})}return a`<main class="alone" aria-busy=${o.busy}>
		<img src=${Ul} alt="" width="36" height="36" />
		<${fe} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&a`<${ae} tone="bad">${o.refusal}<//>`}</div>
		${Be.tokens&&a`<form onSubmit=${l}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Be.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Be.tokens&&a`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${$r()&&!o.busy&&a`<p><a href=${E("")}>Go on as ${Be.name}</a></p>`}
	</main>`}var to=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function og({view:e,params:t}){return new Map([["pages",to("since","route","match","order","from")],["jobs",Yc],["queues",to("match","order","from")],
["names",to("match","order","from","range")],["name",to(t.name?"name":"queue","range")],["batches",to("match","from")],["schedules",to("match","from")],["locks",to("prefix","from")],["channels",to("ap\
p","match")]]).get(e)}function sg(e){let t=og(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,
why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s==="")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,
why:`must be ${r.join(" or ")}`}}}function vd({address:e,children:t}){let n=sg(e);return n?a`<${fe} title="Not understood" />
		<${B}><${re} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${be({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${E("")}>begin at the overview</a>.
		<//><//>`:t}var ms=e=>e.max_processes>e.processes;function kd(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(ms):[]}function xd({scaling:e,range:t}){let n=G(_e("history/processes",{range:t}),t==="hour"?Ne*2:et),{data:o}=n;return o?a`<div class="plots">
		${e.map(s=>a`<${rg} key=${s.host} of=${s} history=${o} />`)}
	</div>`:a`<div class="plots absent"><${ie} of=${n} /></div>`}function rg({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=gt(()=>{let i=s.hosts.find(({name:$})=>$===e);if(!i)return;
let u=Ia(i.processes,i.processes.length),f=i.processes.map(($,p)=>s.from+p*s.step).slice(u),m=[{label:"Processes",colour:"accent",values:i.processes.slice(u),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(u)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:m}},[s,n,o]),l=i=>Number.isInteger(i)?String(
i):"";return r&&a`<${Sn} ...${r} title=${t} marks=${s.marks} format=${_t} tick=${l} />`}function Sd({params:e}){let t=G("nodes",Ee),n=t.data?.nodes,o=kd(n?.find(r=>r.self)?.report),s=Dn(e);return a`<${fe} title="Workers">${o.length>0&&a`<${Fn} range=${s} />`}<//>
		${!n&&a`<${ie} of=${t} />`}
		${n?.map(r=>a`
			${n.length>1&&a`<h2 class="part">${Es(r)}</h2>`}
			${r.self&&o.length>0&&a`<${xd} scaling=${o} range=${s} />`}
			<${lg} key=${r.id} node=${r} />
		`)}`}function lg({node:e}){let{report:t}=e;if(!t)return a`<${ae} tone=${e.up?"warn":"bad"}>
			${e.up?he(e.error):`Node ${Es(e)} is down.`}
		<//>`;let n=t.workers.filter(s=>s.processes>0),o=t.workers.filter(s=>s.processes===0).flatMap(s=>s.list);return a`
		${n.length===0&&a`<${B}>
			<${re} title="No workers here">
				Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
				and run <code>pogod config reload</code>.
			<//>
		<//>`}
		<div class="workers">
			${n.map(s=>a`<${ig} key=${s.name} worker=${s} />`)}
		</div>
		<${ug} report=${t} />
		${o.length>0&&a`<${B} title="Runs of schedules, and workers that pogod has not started">
			<${Td} label="Other processes" list=${o} />
		<//>`}
	`}var ag=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function Td({label:e,list:t}){return a`<${Ke} label=${e} columns=${[{title:"Process",style:"w\
6 muted",cell:({pid:s})=>s||Ae},{title:"Job",cell:({job:s,state:r})=>s?a`<div class="with-badge">
					<a class="row" href=${kt(s)}>
						${s.name?a`<${tn} name=${s.name} />`:`${s.id} of ${s.queue}`}
					</a>
					${s.attempt>1&&a`<${We} tone="warn">Attempt ${s.attempt}<//>`}
				</div>`:a`<span class="muted">${ag.get(r)??r}</span>`},{title:"Running",style:"number w6",cell:({job:s})=>s&&zt(s.since)},{title:"Stack",style:"buttons to-stack",cell:({job:s})=>s&&a`<a aria-label="Stack of job ${s.
id}"
				href=${E("job",{queue:s.queue,id:s.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${s=>`${s.pid} ${t.indexOf(s)}`} />`}function ig({worker:e}){let t=a`${e.name} ${e.stalled&&a`<${We} tone="bad">Stalled<//>`}`,
n=Math.max(e.processes,e.list.length),o=ms(e)?` \xB7 ${Md(e)} processes`:"";return a`<${B} title=${t} aside="${e.running} of ${n} busy${o}">
		<div class="tags inside">
			${e.queues.slice(0,12).map(s=>a`<a class="tag" href=${E("queue",{name:s})}>${s}</a>`)}
			${e.queues.length>12&&a`
				<span class="muted">and ${Y(e.queues.length-12,"more queue")}</span>
			`}
		</div>
		<${Td} label="Processes of ${e.name}" list=${e.list} />
		${e.last_error&&a`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${Oe} at=${e.last_error_at} />: ${fn(e.last_error)}</p>
			</footer>
		`}
	<//>`}var Md=e=>ms(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,cg=e=>ms(e)?e.current_processes:e.processes;function ug({report:{web:e,pools:t}}){let n={...e,name:`Pages, in ${e.mode} m\
ode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},{title:"Busy",
style:"number w6",cell:r=>`${r.running} of ${cg(r)}`},o.some(ms)&&{title:"Processes",style:"number w7 small",cell:Md},{title:"Waiting",style:"number w6",cell:r=>N(r.queued)},{title:"Served",style:"num\
ber w8 small",cell:r=>N(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?Ae:N(r)}];return o.length>0&&a`<${B}>
		<${Ke} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var fg=new Map([["",[fd,""]],["pages",[td,"pages","route"]],["queues",[If,"queues"]],["queue",[Hf,"queues","name"]],["jobs",[Wf,"jobs"]],["job",[jc,"jobs","queue","id"]],["names",[Zf,"names"]],["name",
[Xf,"names","name","queue"]],["batches",[gc,"batches"]],["schedules",[bd,"schedules"]],["schedule",[wd,"schedules","name"]],["locks",[Uf,"locks"]],["workers",[Sd,"workers"]],["channels",[_c,"channels"]],
["cluster",[bc,"cluster"]]]);function dg(){let e=ec(),[t,n]=z({}),o=me(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Dl()})}catch(r){let l=nt(r);n(i=>({data:[401,403].includes(l.
status)?void 0:i.data,problem:l})),setTimeout(s,Ne)}o.current=!1}}return Fe(()=>{s(),ho.addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!$r()||e.view==="sign-in"?a`<${yd} address=${e} onDone=${s} />`:
a`<${pg} address=${e} onSignOut=${s} />`:a`<main class="alone" aria-busy=${!t.problem}><${ie} of=${t} /></main>`}function pg({address:e,onSignOut:t}){let{view:n,params:o}=e,s=G("overview",Ee),{data:r,
problem:l}=s;Fe(()=>r&&nc(r.at),[r]),lc(),hg();let[i,u,...f]=fg.get(n)??[$g,"none"],m=JSON.stringify([n,f.map(y=>o[y])]),$=rc(e,m),p=r&&!l&&!r.nodes.leader&&n!==""&&n!=="cluster",_=r?a`<${mg} key=${m}>
			<${vd} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:a`<${ie} of=${s} />`;return a`<button class="skip" onClick=${()=>$.current?.focus()}>Skip to the content</button>
		<${pc} entry=${u} overview=${r} away=${!!l} onSignOut=${t} />
		<main ref=${$} tabindex="-1">
			<div role="alert">
				${r&&l&&a`<${ae} tone="bad">
					<b>${he(l.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${p&&a`<${ae} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${_}
		</main>
		<${fc} />`}function mg({children:e}){let[t]=Qi(n=>reportError(n));return t?a`<${ae} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function hg(){St(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),Go(E("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function $g(){return a`<${fe} title="Not found" />
		<${B}><${re} title="No view has this address">Begin at <a href=${E("")}>the overview</a>.<//><//>`}document.body.replaceChildren();Ii(a`<${dg} />`,document.body);
